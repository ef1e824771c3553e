--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: access_changed(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.access_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
DECLARE
  flag text := 'approvals.access_changed_' || TG_ARGV[0];
BEGIN
  -- Once per transaction is enough.
  IF current_setting(flag, true) IS DISTINCT FROM 'on' THEN
    PERFORM set_config(flag, 'on', true);
    -- Locking all rows in one order prevents deadlocks between transactions that change several scopes.
    EXECUTE format('SELECT FROM %I.access_versions ORDER BY scope FOR UPDATE', TG_TABLE_SCHEMA);
    EXECUTE format('UPDATE %I.access_versions SET token = gen_random_uuid()::text WHERE scope = $1', TG_TABLE_SCHEMA) USING TG_ARGV[0];
  END IF;
  RETURN NULL;
END $_$;


--
-- Name: admin_log_is_append_only(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.admin_log_is_append_only() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
  erasable text[] := ARRAY['payload', 'actor', 'subject'];
BEGIN
  -- An erasure appends its own entry first. That entry lists the positions that it rewrites, with their new payload hashes.
  IF TG_OP = 'UPDATE' AND (to_jsonb(NEW) - erasable) = (to_jsonb(OLD) - erasable)
     AND (NEW.actor IS NULL OR NEW.actor = OLD.actor) AND (NEW.subject IS NULL OR NEW.subject = OLD.subject)
     AND (SELECT e.type = 'person.erased'
            AND strpos(e.record, '"' || OLD.position || '":"' || encode(sha256(convert_to(NEW.payload, 'UTF8')), 'hex') || '"') > 0
          FROM admin_log e ORDER BY e.position DESC LIMIT 1) THEN
    RETURN NEW;
  END IF;
  RAISE EXCEPTION 'admin_log is append-only: % refused', TG_OP USING ERRCODE = 'integrity_constraint_violation';
END $$;


--
-- Name: approval_audit_log_erasure_is_recorded(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.approval_audit_log_erasure_is_recorded() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF NOT EXISTS (
      SELECT FROM approval_audit_log e
      WHERE e.approval_id = NEW.approval_id AND e.version > NEW.version AND e.type = 'erased' AND e.transaction_id = pg_current_xact_id()) THEN
    RAISE EXCEPTION 'approval_audit_log is append-only: a payload goes only with an erased event' USING ERRCODE = 'integrity_constraint_violation';
  END IF;
  RETURN NULL;
END $$;


--
-- Name: approval_audit_log_is_append_only(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.approval_audit_log_is_append_only() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF TG_OP = 'UPDATE' AND NEW.payload IS NULL AND OLD.payload IS NOT NULL AND OLD.type <> 'erased'
     AND (to_jsonb(NEW) - 'payload') = (to_jsonb(OLD) - 'payload') THEN
    RETURN NEW;
  END IF;
  RAISE EXCEPTION 'approval_audit_log is append-only: % refused', TG_OP USING ERRCODE = 'integrity_constraint_violation';
END $$;


--
-- Name: approval_durations(double precision, double precision[]); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.approval_durations(average double precision, percentiles double precision[]) RETURNS jsonb
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT jsonb_build_object('average', average, 'p50', percentiles[1], 'p95', percentiles[2])
$$;


--
-- Name: approval_fold(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.approval_fold(principal text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  SELECT CASE WHEN octet_length(principal) = char_length(principal) THEN lower(principal COLLATE "C")
    ELSE normalize(translate(lower(normalize(principal, NFC) COLLATE "C"),
      E'\u00B5\u00C0\u00C1\u00C2\u00C3\u00C4\u00C5\u00C6\u00C7\u00C8\u00C9\u00CA\u00CB\u00CC\u00CD\u00CE\u00CF\u00D0\u00D1\u00D2\u00D3\u00D4\u00D5\u00D6\u00D8'
       '\u00D9\u00DA\u00DB\u00DC\u00DD\u00DE\u0100\u0102\u0104\u0106\u0108\u010A\u010C\u010E\u0110\u0112\u0114\u0116\u0118\u011A\u011C\u011E\u0120\u0122\u0124'
       '\u0126\u0128\u012A\u012C\u012E\u0132\u0134\u0136\u0139\u013B\u013D\u013F\u0141\u0143\u0145\u0147\u014A\u014C\u014E\u0150\u0152\u0154\u0156\u0158\u015A'
       '\u015C\u015E\u0160\u0162\u0164\u0166\u0168\u016A\u016C\u016E\u0170\u0172\u0174\u0176\u0178\u0179\u017B\u017D\u017F\u0181\u0182\u0184\u0186\u0187\u0189'
       '\u018A\u018B\u018E\u018F\u0190\u0191\u0193\u0194\u0196\u0197\u0198\u019C\u019D\u019F\u01A0\u01A2\u01A4\u01A6\u01A7\u01A9\u01AC\u01AE\u01AF\u01B1\u01B2'
       '\u01B3\u01B5\u01B7\u01B8\u01BC\u01C4\u01C5\u01C7\u01C8\u01CA\u01CB\u01CD\u01CF\u01D1\u01D3\u01D5\u01D7\u01D9\u01DB\u01DE\u01E0\u01E2\u01E4\u01E6\u01E8'
       '\u01EA\u01EC\u01EE\u01F1\u01F2\u01F4\u01F6\u01F7\u01F8\u01FA\u01FC\u01FE\u0200\u0202\u0204\u0206\u0208\u020A\u020C\u020E\u0210\u0212\u0214\u0216\u0218'
       '\u021A\u021C\u021E\u0220\u0222\u0224\u0226\u0228\u022A\u022C\u022E\u0230\u0232\u023A\u023B\u023D\u023E\u0241\u0243\u0244\u0245\u0246\u0248\u024A\u024C'
       '\u024E\u0345\u0370\u0372\u0376\u037F\u0386\u0388\u0389\u038A\u038C\u038E\u038F\u0391\u0392\u0393\u0394\u0395\u0396\u0397\u0398\u0399\u039A\u039B\u039C'
       '\u039D\u039E\u039F\u03A0\u03A1\u03A3\u03A4\u03A5\u03A6\u03A7\u03A8\u03A9\u03AA\u03AB\u03C2\u03CF\u03D0\u03D1\u03D5\u03D6\u03D8\u03DA\u03DC\u03DE\u03E0'
       '\u03E2\u03E4\u03E6\u03E8\u03EA\u03EC\u03EE\u03F0\u03F1\u03F4\u03F5\u03F7\u03F9\u03FA\u03FD\u03FE\u03FF\u0400\u0401\u0402\u0403\u0404\u0405\u0406\u0407'
       '\u0408\u0409\u040A\u040B\u040C\u040D\u040E\u040F\u0410\u0411\u0412\u0413\u0414\u0415\u0416\u0417\u0418\u0419\u041A\u041B\u041C\u041D\u041E\u041F\u0420'
       '\u0421\u0422\u0423\u0424\u0425\u0426\u0427\u0428\u0429\u042A\u042B\u042C\u042D\u042E\u042F\u0460\u0462\u0464\u0466\u0468\u046A\u046C\u046E\u0470\u0472'
       '\u0474\u0476\u0478\u047A\u047C\u047E\u0480\u048A\u048C\u048E\u0490\u0492\u0494\u0496\u0498\u049A\u049C\u049E\u04A0\u04A2\u04A4\u04A6\u04A8\u04AA\u04AC'
       '\u04AE\u04B0\u04B2\u04B4\u04B6\u04B8\u04BA\u04BC\u04BE\u04C0\u04C1\u04C3\u04C5\u04C7\u04C9\u04CB\u04CD\u04D0\u04D2\u04D4\u04D6\u04D8\u04DA\u04DC\u04DE'
       '\u04E0\u04E2\u04E4\u04E6\u04E8\u04EA\u04EC\u04EE\u04F0\u04F2\u04F4\u04F6\u04F8\u04FA\u04FC\u04FE\u0500\u0502\u0504\u0506\u0508\u050A\u050C\u050E\u0510'
       '\u0512\u0514\u0516\u0518\u051A\u051C\u051E\u0520\u0522\u0524\u0526\u0528\u052A\u052C\u052E\u0531\u0532\u0533\u0534\u0535\u0536\u0537\u0538\u0539\u053A'
       '\u053B\u053C\u053D\u053E\u053F\u0540\u0541\u0542\u0543\u0544\u0545\u0546\u0547\u0548\u0549\u054A\u054B\u054C\u054D\u054E\u054F\u0550\u0551\u0552\u0553'
       '\u0554\u0555\u0556\u10A0\u10A1\u10A2\u10A3\u10A4\u10A5\u10A6\u10A7\u10A8\u10A9\u10AA\u10AB\u10AC\u10AD\u10AE\u10AF\u10B0\u10B1\u10B2\u10B3\u10B4\u10B5'
       '\u10B6\u10B7\u10B8\u10B9\u10BA\u10BB\u10BC\u10BD\u10BE\u10BF\u10C0\u10C1\u10C2\u10C3\u10C4\u10C5\u10C7\u10CD\u13A0\u13A1\u13A2\u13A3\u13A4\u13A5\u13A6'
       '\u13A7\u13A8\u13A9\u13AA\u13AB\u13AC\u13AD\u13AE\u13AF\u13B0\u13B1\u13B2\u13B3\u13B4\u13B5\u13B6\u13B7\u13B8\u13B9\u13BA\u13BB\u13BC\u13BD\u13BE\u13BF'
       '\u13C0\u13C1\u13C2\u13C3\u13C4\u13C5\u13C6\u13C7\u13C8\u13C9\u13CA\u13CB\u13CC\u13CD\u13CE\u13CF\u13D0\u13D1\u13D2\u13D3\u13D4\u13D5\u13D6\u13D7\u13D8'
       '\u13D9\u13DA\u13DB\u13DC\u13DD\u13DE\u13DF\u13E0\u13E1\u13E2\u13E3\u13E4\u13E5\u13E6\u13E7\u13E8\u13E9\u13EA\u13EB\u13EC\u13ED\u13EE\u13EF\u13F0\u13F1'
       '\u13F2\u13F3\u13F4\u13F5\u1C80\u1C81\u1C82\u1C83\u1C84\u1C85\u1C86\u1C87\u1C88\u1C90\u1C91\u1C92\u1C93\u1C94\u1C95\u1C96\u1C97\u1C98\u1C99\u1C9A\u1C9B'
       '\u1C9C\u1C9D\u1C9E\u1C9F\u1CA0\u1CA1\u1CA2\u1CA3\u1CA4\u1CA5\u1CA6\u1CA7\u1CA8\u1CA9\u1CAA\u1CAB\u1CAC\u1CAD\u1CAE\u1CAF\u1CB0\u1CB1\u1CB2\u1CB3\u1CB4'
       '\u1CB5\u1CB6\u1CB7\u1CB8\u1CB9\u1CBA\u1CBD\u1CBE\u1CBF\u1E00\u1E02\u1E04\u1E06\u1E08\u1E0A\u1E0C\u1E0E\u1E10\u1E12\u1E14\u1E16\u1E18\u1E1A\u1E1C\u1E1E'
       '\u1E20\u1E22\u1E24\u1E26\u1E28\u1E2A\u1E2C\u1E2E\u1E30\u1E32\u1E34\u1E36\u1E38\u1E3A\u1E3C\u1E3E\u1E40\u1E42\u1E44\u1E46\u1E48\u1E4A\u1E4C\u1E4E\u1E50'
       '\u1E52\u1E54\u1E56\u1E58\u1E5A\u1E5C\u1E5E\u1E60\u1E62\u1E64\u1E66\u1E68\u1E6A\u1E6C\u1E6E\u1E70\u1E72\u1E74\u1E76\u1E78\u1E7A\u1E7C\u1E7E\u1E80\u1E82'
       '\u1E84\u1E86\u1E88\u1E8A\u1E8C\u1E8E\u1E90\u1E92\u1E94\u1E9B\u1E9E\u1EA0\u1EA2\u1EA4\u1EA6\u1EA8\u1EAA\u1EAC\u1EAE\u1EB0\u1EB2\u1EB4\u1EB6\u1EB8\u1EBA'
       '\u1EBC\u1EBE\u1EC0\u1EC2\u1EC4\u1EC6\u1EC8\u1ECA\u1ECC\u1ECE\u1ED0\u1ED2\u1ED4\u1ED6\u1ED8\u1EDA\u1EDC\u1EDE\u1EE0\u1EE2\u1EE4\u1EE6\u1EE8\u1EEA\u1EEC'
       '\u1EEE\u1EF0\u1EF2\u1EF4\u1EF6\u1EF8\u1EFA\u1EFC\u1EFE\u1F08\u1F09\u1F0A\u1F0B\u1F0C\u1F0D\u1F0E\u1F0F\u1F18\u1F19\u1F1A\u1F1B\u1F1C\u1F1D\u1F28\u1F29'
       '\u1F2A\u1F2B\u1F2C\u1F2D\u1F2E\u1F2F\u1F38\u1F39\u1F3A\u1F3B\u1F3C\u1F3D\u1F3E\u1F3F\u1F48\u1F49\u1F4A\u1F4B\u1F4C\u1F4D\u1F59\u1F5B\u1F5D\u1F5F\u1F68'
       '\u1F69\u1F6A\u1F6B\u1F6C\u1F6D\u1F6E\u1F6F\u1F88\u1F89\u1F8A\u1F8B\u1F8C\u1F8D\u1F8E\u1F8F\u1F98\u1F99\u1F9A\u1F9B\u1F9C\u1F9D\u1F9E\u1F9F\u1FA8\u1FA9'
       '\u1FAA\u1FAB\u1FAC\u1FAD\u1FAE\u1FAF\u1FB8\u1FB9\u1FBA\u1FBB\u1FBC\u1FBE\u1FC8\u1FC9\u1FCA\u1FCB\u1FCC\u1FD8\u1FD9\u1FDA\u1FDB\u1FE8\u1FE9\u1FEA\u1FEB'
       '\u1FEC\u1FF8\u1FF9\u1FFA\u1FFB\u1FFC\u2126\u212A\u212B\u2132\u2160\u2161\u2162\u2163\u2164\u2165\u2166\u2167\u2168\u2169\u216A\u216B\u216C\u216D\u216E'
       '\u216F\u2183\u24B6\u24B7\u24B8\u24B9\u24BA\u24BB\u24BC\u24BD\u24BE\u24BF\u24C0\u24C1\u24C2\u24C3\u24C4\u24C5\u24C6\u24C7\u24C8\u24C9\u24CA\u24CB\u24CC'
       '\u24CD\u24CE\u24CF\u2C00\u2C01\u2C02\u2C03\u2C04\u2C05\u2C06\u2C07\u2C08\u2C09\u2C0A\u2C0B\u2C0C\u2C0D\u2C0E\u2C0F\u2C10\u2C11\u2C12\u2C13\u2C14\u2C15'
       '\u2C16\u2C17\u2C18\u2C19\u2C1A\u2C1B\u2C1C\u2C1D\u2C1E\u2C1F\u2C20\u2C21\u2C22\u2C23\u2C24\u2C25\u2C26\u2C27\u2C28\u2C29\u2C2A\u2C2B\u2C2C\u2C2D\u2C2E'
       '\u2C2F\u2C60\u2C62\u2C63\u2C64\u2C67\u2C69\u2C6B\u2C6D\u2C6E\u2C6F\u2C70\u2C72\u2C75\u2C7E\u2C7F\u2C80\u2C82\u2C84\u2C86\u2C88\u2C8A\u2C8C\u2C8E\u2C90'
       '\u2C92\u2C94\u2C96\u2C98\u2C9A\u2C9C\u2C9E\u2CA0\u2CA2\u2CA4\u2CA6\u2CA8\u2CAA\u2CAC\u2CAE\u2CB0\u2CB2\u2CB4\u2CB6\u2CB8\u2CBA\u2CBC\u2CBE\u2CC0\u2CC2'
       '\u2CC4\u2CC6\u2CC8\u2CCA\u2CCC\u2CCE\u2CD0\u2CD2\u2CD4\u2CD6\u2CD8\u2CDA\u2CDC\u2CDE\u2CE0\u2CE2\u2CEB\u2CED\u2CF2\uA640\uA642\uA644\uA646\uA648\uA64A'
       '\uA64C\uA64E\uA650\uA652\uA654\uA656\uA658\uA65A\uA65C\uA65E\uA660\uA662\uA664\uA666\uA668\uA66A\uA66C\uA680\uA682\uA684\uA686\uA688\uA68A\uA68C\uA68E'
       '\uA690\uA692\uA694\uA696\uA698\uA69A\uA722\uA724\uA726\uA728\uA72A\uA72C\uA72E\uA732\uA734\uA736\uA738\uA73A\uA73C\uA73E\uA740\uA742\uA744\uA746\uA748'
       '\uA74A\uA74C\uA74E\uA750\uA752\uA754\uA756\uA758\uA75A\uA75C\uA75E\uA760\uA762\uA764\uA766\uA768\uA76A\uA76C\uA76E\uA779\uA77B\uA77D\uA77E\uA780\uA782'
       '\uA784\uA786\uA78B\uA78D\uA790\uA792\uA796\uA798\uA79A\uA79C\uA79E\uA7A0\uA7A2\uA7A4\uA7A6\uA7A8\uA7AA\uA7AB\uA7AC\uA7AD\uA7AE\uA7B0\uA7B1\uA7B2\uA7B3'
       '\uA7B4\uA7B6\uA7B8\uA7BA\uA7BC\uA7BE\uA7C0\uA7C2\uA7C4\uA7C5\uA7C6\uA7C7\uA7C9\uA7D0\uA7D6\uA7D8\uA7F5\uFF21\uFF22\uFF23\uFF24\uFF25\uFF26\uFF27\uFF28'
       '\uFF29\uFF2A\uFF2B\uFF2C\uFF2D\uFF2E\uFF2F\uFF30\uFF31\uFF32\uFF33\uFF34\uFF35\uFF36\uFF37\uFF38\uFF39\uFF3A\U00010400\U00010401\U00010402\U00010403'
       '\U00010404\U00010405\U00010406\U00010407\U00010408\U00010409\U0001040A\U0001040B\U0001040C\U0001040D\U0001040E\U0001040F\U00010410\U00010411\U00010412'
       '\U00010413\U00010414\U00010415\U00010416\U00010417\U00010418\U00010419\U0001041A\U0001041B\U0001041C\U0001041D\U0001041E\U0001041F\U00010420\U00010421'
       '\U00010422\U00010423\U00010424\U00010425\U00010426\U00010427\U000104B0\U000104B1\U000104B2\U000104B3\U000104B4\U000104B5\U000104B6\U000104B7\U000104B8'
       '\U000104B9\U000104BA\U000104BB\U000104BC\U000104BD\U000104BE\U000104BF\U000104C0\U000104C1\U000104C2\U000104C3\U000104C4\U000104C5\U000104C6\U000104C7'
       '\U000104C8\U000104C9\U000104CA\U000104CB\U000104CC\U000104CD\U000104CE\U000104CF\U000104D0\U000104D1\U000104D2\U000104D3\U00010570\U00010571\U00010572'
       '\U00010573\U00010574\U00010575\U00010576\U00010577\U00010578\U00010579\U0001057A\U0001057C\U0001057D\U0001057E\U0001057F\U00010580\U00010581\U00010582'
       '\U00010583\U00010584\U00010585\U00010586\U00010587\U00010588\U00010589\U0001058A\U0001058C\U0001058D\U0001058E\U0001058F\U00010590\U00010591\U00010592'
       '\U00010594\U00010595\U00010C80\U00010C81\U00010C82\U00010C83\U00010C84\U00010C85\U00010C86\U00010C87\U00010C88\U00010C89\U00010C8A\U00010C8B\U00010C8C'
       '\U00010C8D\U00010C8E\U00010C8F\U00010C90\U00010C91\U00010C92\U00010C93\U00010C94\U00010C95\U00010C96\U00010C97\U00010C98\U00010C99\U00010C9A\U00010C9B'
       '\U00010C9C\U00010C9D\U00010C9E\U00010C9F\U00010CA0\U00010CA1\U00010CA2\U00010CA3\U00010CA4\U00010CA5\U00010CA6\U00010CA7\U00010CA8\U00010CA9\U00010CAA'
       '\U00010CAB\U00010CAC\U00010CAD\U00010CAE\U00010CAF\U00010CB0\U00010CB1\U00010CB2\U000118A0\U000118A1\U000118A2\U000118A3\U000118A4\U000118A5\U000118A6'
       '\U000118A7\U000118A8\U000118A9\U000118AA\U000118AB\U000118AC\U000118AD\U000118AE\U000118AF\U000118B0\U000118B1\U000118B2\U000118B3\U000118B4\U000118B5'
       '\U000118B6\U000118B7\U000118B8\U000118B9\U000118BA\U000118BB\U000118BC\U000118BD\U000118BE\U000118BF\U00016E40\U00016E41\U00016E42\U00016E43\U00016E44'
       '\U00016E45\U00016E46\U00016E47\U00016E48\U00016E49\U00016E4A\U00016E4B\U00016E4C\U00016E4D\U00016E4E\U00016E4F\U00016E50\U00016E51\U00016E52\U00016E53'
       '\U00016E54\U00016E55\U00016E56\U00016E57\U00016E58\U00016E59\U00016E5A\U00016E5B\U00016E5C\U00016E5D\U00016E5E\U00016E5F\U0001E900\U0001E901\U0001E902'
       '\U0001E903\U0001E904\U0001E905\U0001E906\U0001E907\U0001E908\U0001E909\U0001E90A\U0001E90B\U0001E90C\U0001E90D\U0001E90E\U0001E90F\U0001E910\U0001E911'
       '\U0001E912\U0001E913\U0001E914\U0001E915\U0001E916\U0001E917\U0001E918\U0001E919\U0001E91A\U0001E91B\U0001E91C\U0001E91D\U0001E91E\U0001E91F\U0001E920'
       '\U0001E921',
      E'\u03BC\u00E0\u00E1\u00E2\u00E3\u00E4\u00E5\u00E6\u00E7\u00E8\u00E9\u00EA\u00EB\u00EC\u00ED\u00EE\u00EF\u00F0\u00F1\u00F2\u00F3\u00F4\u00F5\u00F6\u00F8'
       '\u00F9\u00FA\u00FB\u00FC\u00FD\u00FE\u0101\u0103\u0105\u0107\u0109\u010B\u010D\u010F\u0111\u0113\u0115\u0117\u0119\u011B\u011D\u011F\u0121\u0123\u0125'
       '\u0127\u0129\u012B\u012D\u012F\u0133\u0135\u0137\u013A\u013C\u013E\u0140\u0142\u0144\u0146\u0148\u014B\u014D\u014F\u0151\u0153\u0155\u0157\u0159\u015B'
       '\u015D\u015F\u0161\u0163\u0165\u0167\u0169\u016B\u016D\u016F\u0171\u0173\u0175\u0177\u00FF\u017A\u017C\u017E\u0073\u0253\u0183\u0185\u0254\u0188\u0256'
       '\u0257\u018C\u01DD\u0259\u025B\u0192\u0260\u0263\u0269\u0268\u0199\u026F\u0272\u0275\u01A1\u01A3\u01A5\u0280\u01A8\u0283\u01AD\u0288\u01B0\u028A\u028B'
       '\u01B4\u01B6\u0292\u01B9\u01BD\u01C6\u01C6\u01C9\u01C9\u01CC\u01CC\u01CE\u01D0\u01D2\u01D4\u01D6\u01D8\u01DA\u01DC\u01DF\u01E1\u01E3\u01E5\u01E7\u01E9'
       '\u01EB\u01ED\u01EF\u01F3\u01F3\u01F5\u0195\u01BF\u01F9\u01FB\u01FD\u01FF\u0201\u0203\u0205\u0207\u0209\u020B\u020D\u020F\u0211\u0213\u0215\u0217\u0219'
       '\u021B\u021D\u021F\u019E\u0223\u0225\u0227\u0229\u022B\u022D\u022F\u0231\u0233\u2C65\u023C\u019A\u2C66\u0242\u0180\u0289\u028C\u0247\u0249\u024B\u024D'
       '\u024F\u03B9\u0371\u0373\u0377\u03F3\u03AC\u03AD\u03AE\u03AF\u03CC\u03CD\u03CE\u03B1\u03B2\u03B3\u03B4\u03B5\u03B6\u03B7\u03B8\u03B9\u03BA\u03BB\u03BC'
       '\u03BD\u03BE\u03BF\u03C0\u03C1\u03C3\u03C4\u03C5\u03C6\u03C7\u03C8\u03C9\u03CA\u03CB\u03C3\u03D7\u03B2\u03B8\u03C6\u03C0\u03D9\u03DB\u03DD\u03DF\u03E1'
       '\u03E3\u03E5\u03E7\u03E9\u03EB\u03ED\u03EF\u03BA\u03C1\u03B8\u03B5\u03F8\u03F2\u03FB\u037B\u037C\u037D\u0450\u0451\u0452\u0453\u0454\u0455\u0456\u0457'
       '\u0458\u0459\u045A\u045B\u045C\u045D\u045E\u045F\u0430\u0431\u0432\u0433\u0434\u0435\u0436\u0437\u0438\u0439\u043A\u043B\u043C\u043D\u043E\u043F\u0440'
       '\u0441\u0442\u0443\u0444\u0445\u0446\u0447\u0448\u0449\u044A\u044B\u044C\u044D\u044E\u044F\u0461\u0463\u0465\u0467\u0469\u046B\u046D\u046F\u0471\u0473'
       '\u0475\u0477\u0479\u047B\u047D\u047F\u0481\u048B\u048D\u048F\u0491\u0493\u0495\u0497\u0499\u049B\u049D\u049F\u04A1\u04A3\u04A5\u04A7\u04A9\u04AB\u04AD'
       '\u04AF\u04B1\u04B3\u04B5\u04B7\u04B9\u04BB\u04BD\u04BF\u04CF\u04C2\u04C4\u04C6\u04C8\u04CA\u04CC\u04CE\u04D1\u04D3\u04D5\u04D7\u04D9\u04DB\u04DD\u04DF'
       '\u04E1\u04E3\u04E5\u04E7\u04E9\u04EB\u04ED\u04EF\u04F1\u04F3\u04F5\u04F7\u04F9\u04FB\u04FD\u04FF\u0501\u0503\u0505\u0507\u0509\u050B\u050D\u050F\u0511'
       '\u0513\u0515\u0517\u0519\u051B\u051D\u051F\u0521\u0523\u0525\u0527\u0529\u052B\u052D\u052F\u0561\u0562\u0563\u0564\u0565\u0566\u0567\u0568\u0569\u056A'
       '\u056B\u056C\u056D\u056E\u056F\u0570\u0571\u0572\u0573\u0574\u0575\u0576\u0577\u0578\u0579\u057A\u057B\u057C\u057D\u057E\u057F\u0580\u0581\u0582\u0583'
       '\u0584\u0585\u0586\u2D00\u2D01\u2D02\u2D03\u2D04\u2D05\u2D06\u2D07\u2D08\u2D09\u2D0A\u2D0B\u2D0C\u2D0D\u2D0E\u2D0F\u2D10\u2D11\u2D12\u2D13\u2D14\u2D15'
       '\u2D16\u2D17\u2D18\u2D19\u2D1A\u2D1B\u2D1C\u2D1D\u2D1E\u2D1F\u2D20\u2D21\u2D22\u2D23\u2D24\u2D25\u2D27\u2D2D\uAB70\uAB71\uAB72\uAB73\uAB74\uAB75\uAB76'
       '\uAB77\uAB78\uAB79\uAB7A\uAB7B\uAB7C\uAB7D\uAB7E\uAB7F\uAB80\uAB81\uAB82\uAB83\uAB84\uAB85\uAB86\uAB87\uAB88\uAB89\uAB8A\uAB8B\uAB8C\uAB8D\uAB8E\uAB8F'
       '\uAB90\uAB91\uAB92\uAB93\uAB94\uAB95\uAB96\uAB97\uAB98\uAB99\uAB9A\uAB9B\uAB9C\uAB9D\uAB9E\uAB9F\uABA0\uABA1\uABA2\uABA3\uABA4\uABA5\uABA6\uABA7\uABA8'
       '\uABA9\uABAA\uABAB\uABAC\uABAD\uABAE\uABAF\uABB0\uABB1\uABB2\uABB3\uABB4\uABB5\uABB6\uABB7\uABB8\uABB9\uABBA\uABBB\uABBC\uABBD\uABBE\uABBF\u13F8\u13F9'
       '\u13FA\u13FB\u13FC\u13FD\u0432\u0434\u043E\u0441\u0442\u0442\u044A\u0463\uA64B\u10D0\u10D1\u10D2\u10D3\u10D4\u10D5\u10D6\u10D7\u10D8\u10D9\u10DA\u10DB'
       '\u10DC\u10DD\u10DE\u10DF\u10E0\u10E1\u10E2\u10E3\u10E4\u10E5\u10E6\u10E7\u10E8\u10E9\u10EA\u10EB\u10EC\u10ED\u10EE\u10EF\u10F0\u10F1\u10F2\u10F3\u10F4'
       '\u10F5\u10F6\u10F7\u10F8\u10F9\u10FA\u10FD\u10FE\u10FF\u1E01\u1E03\u1E05\u1E07\u1E09\u1E0B\u1E0D\u1E0F\u1E11\u1E13\u1E15\u1E17\u1E19\u1E1B\u1E1D\u1E1F'
       '\u1E21\u1E23\u1E25\u1E27\u1E29\u1E2B\u1E2D\u1E2F\u1E31\u1E33\u1E35\u1E37\u1E39\u1E3B\u1E3D\u1E3F\u1E41\u1E43\u1E45\u1E47\u1E49\u1E4B\u1E4D\u1E4F\u1E51'
       '\u1E53\u1E55\u1E57\u1E59\u1E5B\u1E5D\u1E5F\u1E61\u1E63\u1E65\u1E67\u1E69\u1E6B\u1E6D\u1E6F\u1E71\u1E73\u1E75\u1E77\u1E79\u1E7B\u1E7D\u1E7F\u1E81\u1E83'
       '\u1E85\u1E87\u1E89\u1E8B\u1E8D\u1E8F\u1E91\u1E93\u1E95\u1E61\u00DF\u1EA1\u1EA3\u1EA5\u1EA7\u1EA9\u1EAB\u1EAD\u1EAF\u1EB1\u1EB3\u1EB5\u1EB7\u1EB9\u1EBB'
       '\u1EBD\u1EBF\u1EC1\u1EC3\u1EC5\u1EC7\u1EC9\u1ECB\u1ECD\u1ECF\u1ED1\u1ED3\u1ED5\u1ED7\u1ED9\u1EDB\u1EDD\u1EDF\u1EE1\u1EE3\u1EE5\u1EE7\u1EE9\u1EEB\u1EED'
       '\u1EEF\u1EF1\u1EF3\u1EF5\u1EF7\u1EF9\u1EFB\u1EFD\u1EFF\u1F00\u1F01\u1F02\u1F03\u1F04\u1F05\u1F06\u1F07\u1F10\u1F11\u1F12\u1F13\u1F14\u1F15\u1F20\u1F21'
       '\u1F22\u1F23\u1F24\u1F25\u1F26\u1F27\u1F30\u1F31\u1F32\u1F33\u1F34\u1F35\u1F36\u1F37\u1F40\u1F41\u1F42\u1F43\u1F44\u1F45\u1F51\u1F53\u1F55\u1F57\u1F60'
       '\u1F61\u1F62\u1F63\u1F64\u1F65\u1F66\u1F67\u1F80\u1F81\u1F82\u1F83\u1F84\u1F85\u1F86\u1F87\u1F90\u1F91\u1F92\u1F93\u1F94\u1F95\u1F96\u1F97\u1FA0\u1FA1'
       '\u1FA2\u1FA3\u1FA4\u1FA5\u1FA6\u1FA7\u1FB0\u1FB1\u1F70\u1F71\u1FB3\u03B9\u1F72\u1F73\u1F74\u1F75\u1FC3\u1FD0\u1FD1\u1F76\u1F77\u1FE0\u1FE1\u1F7A\u1F7B'
       '\u1FE5\u1F78\u1F79\u1F7C\u1F7D\u1FF3\u03C9\u006B\u00E5\u214E\u2170\u2171\u2172\u2173\u2174\u2175\u2176\u2177\u2178\u2179\u217A\u217B\u217C\u217D\u217E'
       '\u217F\u2184\u24D0\u24D1\u24D2\u24D3\u24D4\u24D5\u24D6\u24D7\u24D8\u24D9\u24DA\u24DB\u24DC\u24DD\u24DE\u24DF\u24E0\u24E1\u24E2\u24E3\u24E4\u24E5\u24E6'
       '\u24E7\u24E8\u24E9\u2C30\u2C31\u2C32\u2C33\u2C34\u2C35\u2C36\u2C37\u2C38\u2C39\u2C3A\u2C3B\u2C3C\u2C3D\u2C3E\u2C3F\u2C40\u2C41\u2C42\u2C43\u2C44\u2C45'
       '\u2C46\u2C47\u2C48\u2C49\u2C4A\u2C4B\u2C4C\u2C4D\u2C4E\u2C4F\u2C50\u2C51\u2C52\u2C53\u2C54\u2C55\u2C56\u2C57\u2C58\u2C59\u2C5A\u2C5B\u2C5C\u2C5D\u2C5E'
       '\u2C5F\u2C61\u026B\u1D7D\u027D\u2C68\u2C6A\u2C6C\u0251\u0271\u0250\u0252\u2C73\u2C76\u023F\u0240\u2C81\u2C83\u2C85\u2C87\u2C89\u2C8B\u2C8D\u2C8F\u2C91'
       '\u2C93\u2C95\u2C97\u2C99\u2C9B\u2C9D\u2C9F\u2CA1\u2CA3\u2CA5\u2CA7\u2CA9\u2CAB\u2CAD\u2CAF\u2CB1\u2CB3\u2CB5\u2CB7\u2CB9\u2CBB\u2CBD\u2CBF\u2CC1\u2CC3'
       '\u2CC5\u2CC7\u2CC9\u2CCB\u2CCD\u2CCF\u2CD1\u2CD3\u2CD5\u2CD7\u2CD9\u2CDB\u2CDD\u2CDF\u2CE1\u2CE3\u2CEC\u2CEE\u2CF3\uA641\uA643\uA645\uA647\uA649\uA64B'
       '\uA64D\uA64F\uA651\uA653\uA655\uA657\uA659\uA65B\uA65D\uA65F\uA661\uA663\uA665\uA667\uA669\uA66B\uA66D\uA681\uA683\uA685\uA687\uA689\uA68B\uA68D\uA68F'
       '\uA691\uA693\uA695\uA697\uA699\uA69B\uA723\uA725\uA727\uA729\uA72B\uA72D\uA72F\uA733\uA735\uA737\uA739\uA73B\uA73D\uA73F\uA741\uA743\uA745\uA747\uA749'
       '\uA74B\uA74D\uA74F\uA751\uA753\uA755\uA757\uA759\uA75B\uA75D\uA75F\uA761\uA763\uA765\uA767\uA769\uA76B\uA76D\uA76F\uA77A\uA77C\u1D79\uA77F\uA781\uA783'
       '\uA785\uA787\uA78C\u0265\uA791\uA793\uA797\uA799\uA79B\uA79D\uA79F\uA7A1\uA7A3\uA7A5\uA7A7\uA7A9\u0266\u025C\u0261\u026C\u026A\u029E\u0287\u029D\uAB53'
       '\uA7B5\uA7B7\uA7B9\uA7BB\uA7BD\uA7BF\uA7C1\uA7C3\uA794\u0282\u1D8E\uA7C8\uA7CA\uA7D1\uA7D7\uA7D9\uA7F6\uFF41\uFF42\uFF43\uFF44\uFF45\uFF46\uFF47\uFF48'
       '\uFF49\uFF4A\uFF4B\uFF4C\uFF4D\uFF4E\uFF4F\uFF50\uFF51\uFF52\uFF53\uFF54\uFF55\uFF56\uFF57\uFF58\uFF59\uFF5A\U00010428\U00010429\U0001042A\U0001042B'
       '\U0001042C\U0001042D\U0001042E\U0001042F\U00010430\U00010431\U00010432\U00010433\U00010434\U00010435\U00010436\U00010437\U00010438\U00010439\U0001043A'
       '\U0001043B\U0001043C\U0001043D\U0001043E\U0001043F\U00010440\U00010441\U00010442\U00010443\U00010444\U00010445\U00010446\U00010447\U00010448\U00010449'
       '\U0001044A\U0001044B\U0001044C\U0001044D\U0001044E\U0001044F\U000104D8\U000104D9\U000104DA\U000104DB\U000104DC\U000104DD\U000104DE\U000104DF\U000104E0'
       '\U000104E1\U000104E2\U000104E3\U000104E4\U000104E5\U000104E6\U000104E7\U000104E8\U000104E9\U000104EA\U000104EB\U000104EC\U000104ED\U000104EE\U000104EF'
       '\U000104F0\U000104F1\U000104F2\U000104F3\U000104F4\U000104F5\U000104F6\U000104F7\U000104F8\U000104F9\U000104FA\U000104FB\U00010597\U00010598\U00010599'
       '\U0001059A\U0001059B\U0001059C\U0001059D\U0001059E\U0001059F\U000105A0\U000105A1\U000105A3\U000105A4\U000105A5\U000105A6\U000105A7\U000105A8\U000105A9'
       '\U000105AA\U000105AB\U000105AC\U000105AD\U000105AE\U000105AF\U000105B0\U000105B1\U000105B3\U000105B4\U000105B5\U000105B6\U000105B7\U000105B8\U000105B9'
       '\U000105BB\U000105BC\U00010CC0\U00010CC1\U00010CC2\U00010CC3\U00010CC4\U00010CC5\U00010CC6\U00010CC7\U00010CC8\U00010CC9\U00010CCA\U00010CCB\U00010CCC'
       '\U00010CCD\U00010CCE\U00010CCF\U00010CD0\U00010CD1\U00010CD2\U00010CD3\U00010CD4\U00010CD5\U00010CD6\U00010CD7\U00010CD8\U00010CD9\U00010CDA\U00010CDB'
       '\U00010CDC\U00010CDD\U00010CDE\U00010CDF\U00010CE0\U00010CE1\U00010CE2\U00010CE3\U00010CE4\U00010CE5\U00010CE6\U00010CE7\U00010CE8\U00010CE9\U00010CEA'
       '\U00010CEB\U00010CEC\U00010CED\U00010CEE\U00010CEF\U00010CF0\U00010CF1\U00010CF2\U000118C0\U000118C1\U000118C2\U000118C3\U000118C4\U000118C5\U000118C6'
       '\U000118C7\U000118C8\U000118C9\U000118CA\U000118CB\U000118CC\U000118CD\U000118CE\U000118CF\U000118D0\U000118D1\U000118D2\U000118D3\U000118D4\U000118D5'
       '\U000118D6\U000118D7\U000118D8\U000118D9\U000118DA\U000118DB\U000118DC\U000118DD\U000118DE\U000118DF\U00016E60\U00016E61\U00016E62\U00016E63\U00016E64'
       '\U00016E65\U00016E66\U00016E67\U00016E68\U00016E69\U00016E6A\U00016E6B\U00016E6C\U00016E6D\U00016E6E\U00016E6F\U00016E70\U00016E71\U00016E72\U00016E73'
       '\U00016E74\U00016E75\U00016E76\U00016E77\U00016E78\U00016E79\U00016E7A\U00016E7B\U00016E7C\U00016E7D\U00016E7E\U00016E7F\U0001E922\U0001E923\U0001E924'
       '\U0001E925\U0001E926\U0001E927\U0001E928\U0001E929\U0001E92A\U0001E92B\U0001E92C\U0001E92D\U0001E92E\U0001E92F\U0001E930\U0001E931\U0001E932\U0001E933'
       '\U0001E934\U0001E935\U0001E936\U0001E937\U0001E938\U0001E939\U0001E93A\U0001E93B\U0001E93C\U0001E93D\U0001E93E\U0001E93F\U0001E940\U0001E941\U0001E942'
       '\U0001E943'), NFC) END
$$;


--
-- Name: approval_shard(uuid); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.approval_shard(approval_id uuid) RETURNS smallint
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN ((((get_byte(uuid_send(approval_id), 14) * 256) + get_byte(uuid_send(approval_id), 15)) % 30))::smallint;


--
-- Name: check_approval_timeout(uuid); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.check_approval_timeout(request_id uuid) RETURNS boolean
    LANGUAGE sql PARALLEL SAFE
    AS $$
  SELECT r.status = 'pending' AND coalesce(r.deadline <= clock_timestamp(), false)
  FROM approval_requests r
  WHERE r.id = request_id
$$;


--
-- Name: delete_person_record(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.delete_person_record() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format(
    'DELETE FROM %1$I.%2$I WHERE %3$I = (SELECT person_key FROM %1$I.name_holders WHERE name = ($1).%3$I AND since < ($1).%4$I)',
    TG_TABLE_SCHEMA, TG_TABLE_NAME, TG_ARGV[0], TG_ARGV[1]) USING OLD;
  RETURN NULL;
END $_$;


--
-- Name: get_approval_statistics(timestamp with time zone, timestamp with time zone); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.get_approval_statistics(start_date timestamp with time zone DEFAULT NULL::timestamp with time zone, end_date timestamp with time zone DEFAULT NULL::timestamp with time zone) RETURNS TABLE(total bigint, by_outcome jsonb, by_cause jsonb, time_to_decision_ms jsonb, timeout_rate double precision, escalation_rate double precision, active_approvers bigint, per_workflow jsonb, per_approver jsonb)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  WITH asked AS MATERIALIZED (
    SELECT r.id, r.status, r.cause, r.workflow_id, r.escalation_level, r.created_at,
      (EXTRACT(EPOCH FROM r.decided_at - r.created_at) * 1000)::double precision AS ms
    FROM approval_requests r
    WHERE r.created_at >= coalesce(start_date, '-infinity') AND r.created_at < coalesce(end_date, 'infinity')),
  said AS MATERIALIZED (
    SELECT v.principal, v.verdict, (EXTRACT(EPOCH FROM v.at - a.created_at) * 1000)::double precision AS ms
    FROM approval_votes v JOIN asked a ON a.id = v.approval_id
    WHERE v.verdict IN ('approve', 'reject')),
  workflows AS (
    SELECT workflow_id, count(*) AS total,
      count(*) FILTER (WHERE status = 'approved') AS approved, count(*) FILTER (WHERE status = 'rejected') AS rejected,
      count(*) FILTER (WHERE status = 'cancelled') AS cancelled, count(*) FILTER (WHERE status = 'pending') AS pending,
      approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)) AS durations
    FROM asked GROUP BY workflow_id),
  approvers AS (
    SELECT principal, count(*) FILTER (WHERE verdict = 'approve') AS approved, count(*) FILTER (WHERE verdict = 'reject') AS rejected,
      approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)) AS durations
    FROM said GROUP BY principal)
  SELECT count(*),
    (SELECT coalesce(jsonb_object_agg(status, n), '{}') FROM (SELECT status, count(*) AS n FROM asked GROUP BY status) s),
    (SELECT coalesce(jsonb_object_agg(cause, n), '{}') FROM (SELECT cause, count(*) AS n FROM asked WHERE cause IS NOT NULL GROUP BY cause) c),
    approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)),
    coalesce(count(*) FILTER (WHERE cause = 'timeout') / nullif(count(ms), 0)::double precision, 0),
    coalesce(count(*) FILTER (WHERE escalation_level > 0) / nullif(count(*), 0)::double precision, 0),
    (SELECT count(*) FROM approvers),
    (SELECT coalesce(jsonb_agg(jsonb_build_object(
        'workflowId', workflow_id, 'total', total, 'approved', approved, 'rejected', rejected, 'cancelled', cancelled,
        'pending', pending, 'timeToDecisionMs', durations) ORDER BY total DESC, workflow_id), '[]')
      FROM (SELECT * FROM workflows ORDER BY total DESC, workflow_id LIMIT 1000) listed),
    (SELECT coalesce(jsonb_agg(jsonb_build_object(
        'approver', principal, 'approved', approved, 'rejected', rejected, 'responseMs', durations)
        ORDER BY approved + rejected DESC, principal), '[]')
      FROM (SELECT * FROM approvers ORDER BY approved + rejected DESC, principal LIMIT 1000) listed)
  FROM asked
$$;


--
-- Name: get_user_pending_approvals(text, text[]); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.get_user_pending_approvals(user_id text, groups text[] DEFAULT '{}'::text[]) RETURNS TABLE(id uuid, title text, requester text, workflow_id text, priority text, version integer, created_at timestamp with time zone, deadline timestamp with time zone)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  WITH me AS (
    SELECT approval_fold(CASE WHEN user_id ~* '^(user|service):' THEN user_id ELSE 'user:' || user_id END) AS name),
  reader AS (
    SELECT name AS principal FROM me
    UNION SELECT 'role:approver'
    UNION SELECT approval_fold(CASE WHEN g ~* '^group:' THEN g ELSE 'group:' || g END) FROM unnest(groups) AS held (g))
  SELECT r.id, r.title, r.requester, r.workflow_id, (ARRAY['low', 'normal', 'high', 'critical'])[r.priority + 1], r.version, r.created_at, r.deadline
  FROM approval_requests r, me
  WHERE r.id IN (SELECT a.approval_id FROM approval_assignees a WHERE a.open AND a.principal IN (SELECT reader.principal FROM reader))
    AND r.status = 'pending'
    AND (r.requester <> me.name OR r.allow_self_approval)
    AND NOT EXISTS (SELECT 1 FROM approval_votes v WHERE v.principal = me.name AND v.approval_id = r.id)
  ORDER BY r.deadline, r.id
$$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: access_versions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.access_versions (
    scope text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL
);


--
-- Name: account_changes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.account_changes (
    person_id uuid NOT NULL,
    number integer NOT NULL,
    type text NOT NULL,
    at timestamp with time zone NOT NULL,
    changed_by text,
    roles integer,
    groups text[],
    exact_type text
);


--
-- Name: admin_approval_uses; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.admin_approval_uses (
    approval_id uuid NOT NULL,
    used_at timestamp with time zone NOT NULL
);


--
-- Name: admin_log; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.admin_log (
    "position" bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    actor text COLLATE pg_catalog."C",
    subject text COLLATE pg_catalog."C",
    approval_id uuid,
    entry_key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    record text NOT NULL,
    prev_hash text NOT NULL,
    hash text NOT NULL
);


--
-- Name: admin_requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.admin_requests (
    approval_id uuid NOT NULL,
    call_digest text COLLATE pg_catalog."C",
    key_id text,
    is_erasure boolean NOT NULL,
    target_id uuid
);


--
-- Name: approval_audit_log; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_audit_log (
    approval_id uuid NOT NULL,
    version integer NOT NULL,
    at timestamp with time zone NOT NULL,
    "position" bigint NOT NULL,
    transaction_id xid8 DEFAULT pg_current_xact_id() NOT NULL,
    type text NOT NULL,
    payload text,
    record text NOT NULL,
    prev_hash text NOT NULL,
    hash text NOT NULL,
    idempotency_key text,
    CONSTRAINT approval_audit_log_version_check CHECK ((version > 0))
);


--
-- Name: akka_journal; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.akka_journal AS
 SELECT approval_audit_log."position" AS ordering,
    false AS deleted,
    (approval_audit_log.approval_id)::text AS persistence_id,
    (approval_audit_log.version)::bigint AS sequence_number,
    ((EXTRACT(epoch FROM approval_audit_log.at) * (1000)::numeric))::bigint AS created,
    NULL::text AS tags,
    convert_to((json_build_object('version', approval_audit_log.version, 'type', approval_audit_log.type, 'at', ((EXTRACT(epoch FROM approval_audit_log.at) * (1000)::numeric))::bigint, 'payload', approval_audit_log.payload, 'record', approval_audit_log.record, 'prevHash', approval_audit_log.prev_hash, 'hash', approval_audit_log.hash, 'idempotencyKey', approval_audit_log.idempotency_key))::text, 'UTF8'::name) AS message,
    1302 AS identifier,
    'journal-row.1'::text AS manifest
   FROM public.approval_audit_log;


--
-- Name: api_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.api_keys (
    id uuid NOT NULL,
    name text NOT NULL,
    key_hash text NOT NULL COLLATE pg_catalog."C",
    prefix text NOT NULL,
    roles text[] NOT NULL,
    groups text[] NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    idempotency_scope text COLLATE pg_catalog."C",
    idempotency_body_hash text,
    owner text,
    run text,
    host text,
    questions_per_hour integer,
    calls_per_hour integer
);


--
-- Name: approval_allowances; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_allowances (
    approval_id uuid NOT NULL,
    call text NOT NULL COLLATE pg_catalog."C",
    until timestamp with time zone NOT NULL,
    uses_left integer NOT NULL
)
WITH (fillfactor='50');


--
-- Name: approval_assignees; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_assignees (
    approval_id uuid NOT NULL,
    open boolean NOT NULL,
    priority smallint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    deadline timestamp with time zone,
    decided_at timestamp with time zone,
    principal text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='85', autovacuum_vacuum_scale_factor='0.05', autovacuum_analyze_scale_factor='0.02');


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.approval_audit_log ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.approval_audit_log_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: approval_intents; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_intents (
    approval_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    version integer NOT NULL,
    shard smallint NOT NULL,
    priority smallint NOT NULL,
    event text NOT NULL,
    channels text[] NOT NULL,
    recipients text[] NOT NULL,
    CONSTRAINT approval_intents_shard_check CHECK (((shard >= 0) AND (shard <= 29)))
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_insert_scale_factor='0', autovacuum_analyze_scale_factor='0', autovacuum_analyze_threshold='5000');


--
-- Name: approval_notifications; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_notifications (
    id uuid NOT NULL,
    approval_id uuid NOT NULL,
    version integer NOT NULL,
    priority smallint NOT NULL,
    shard smallint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    event text NOT NULL COLLATE pg_catalog."C",
    recipient text NOT NULL COLLATE pg_catalog."C",
    channel text NOT NULL COLLATE pg_catalog."C",
    destination text NOT NULL COLLATE pg_catalog."C",
    template text NOT NULL,
    fallbacks text[] NOT NULL,
    asks boolean DEFAULT false NOT NULL,
    update_only boolean DEFAULT false NOT NULL,
    note text,
    status text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    schedule_from integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone,
    lease_until timestamp with time zone,
    lease_owner text,
    held boolean DEFAULT false NOT NULL,
    digest_id uuid,
    remote_reference text,
    last_error text,
    history jsonb,
    sent_at timestamp with time zone,
    read_at timestamp with time zone,
    resolved_at timestamp with time zone,
    retry_key text,
    isolation smallint DEFAULT 0 NOT NULL,
    crashes smallint DEFAULT 0 NOT NULL,
    presumed_crashes smallint,
    CONSTRAINT approval_notifications_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'sent'::text, 'failed'::text, 'read'::text, 'dropped'::text])))
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_analyze_scale_factor='0.02');


--
-- Name: approval_requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_requests (
    id uuid NOT NULL,
    requester text NOT NULL COLLATE pg_catalog."C",
    priority smallint NOT NULL,
    allow_self_approval boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    workflow_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    idempotency_body_hash text,
    tags jsonb,
    title text NOT NULL,
    request text NOT NULL,
    comments text,
    version integer NOT NULL,
    head_hash text NOT NULL,
    stage integer NOT NULL,
    escalation_level integer NOT NULL,
    status text NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    deadline timestamp with time zone,
    decided_at timestamp with time zone,
    outcome text,
    cause text,
    state text NOT NULL,
    remarks text,
    CONSTRAINT approval_requests_check CHECK (((status = 'pending'::text) = (decided_at IS NULL))),
    CONSTRAINT approval_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text])))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_analyze_scale_factor='0.02');


--
-- Name: approval_search; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_search (
    approval_id uuid NOT NULL,
    words tsvector NOT NULL
);


--
-- Name: approval_search_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_search_version (
    version integer NOT NULL
);

ALTER TABLE ONLY public.approval_search_version REPLICA IDENTITY FULL;


--
-- Name: approval_votes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_votes (
    approval_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    principal text NOT NULL COLLATE pg_catalog."C",
    verdict text NOT NULL,
    CONSTRAINT approval_votes_verdict_check CHECK ((verdict = ANY (ARRAY['approve'::text, 'reject'::text, 'delegated'::text])))
);


--
-- Name: approval_wakeups; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.approval_wakeups (
    approval_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    kind smallint NOT NULL,
    shard smallint NOT NULL,
    CONSTRAINT approval_wakeups_shard_check CHECK (((shard >= 0) AND (shard <= 29)))
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='5000', autovacuum_analyze_scale_factor='0.02');


--
-- Name: audit_roots; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audit_roots (
    number integer NOT NULL,
    signed text NOT NULL,
    frontier text
);


--
-- Name: cluster_ids; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.cluster_ids
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: cluster_nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.cluster_nodes (
    id text NOT NULL COLLATE pg_catalog."C",
    address text,
    akka_address text NOT NULL,
    akka_uid bigint NOT NULL,
    cluster_id bigint,
    state text NOT NULL,
    version text NOT NULL,
    started_at timestamp with time zone NOT NULL,
    heartbeat_at timestamp with time zone NOT NULL,
    clock_offset_ms double precision,
    drain_requested_at timestamp with time zone,
    removed_at timestamp with time zone,
    shards smallint[] DEFAULT '{}'::smallint[] NOT NULL,
    armed integer DEFAULT 0 NOT NULL,
    active integer DEFAULT 0 NOT NULL,
    schema_version integer,
    admin_settings text
);


--
-- Name: collected_decisions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.collected_decisions (
    approval_id uuid NOT NULL,
    key text COLLATE pg_catalog."C",
    collected_by text
);


--
-- Name: completed_setup; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.completed_setup (
    step text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: confirm_tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.confirm_tokens (
    digest text NOT NULL COLLATE pg_catalog."C",
    approval_id uuid NOT NULL,
    person text NOT NULL,
    revision integer NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone
);


--
-- Name: data_protection_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.data_protection_keys (
    friendly_name text NOT NULL COLLATE pg_catalog."C",
    xml text NOT NULL,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: directory_deletions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_deletions (
    id uuid NOT NULL,
    version bigint NOT NULL,
    deleted_at timestamp with time zone NOT NULL
);


--
-- Name: directory_groups; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_groups (
    id uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C",
    display_name text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    version bigint NOT NULL
);


--
-- Name: directory_members; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_members (
    group_id uuid NOT NULL,
    user_id uuid NOT NULL,
    version bigint NOT NULL,
    removed_at timestamp with time zone
);


--
-- Name: directory_position; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_position (
    id integer NOT NULL,
    value bigint NOT NULL
);


--
-- Name: directory_users; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_users (
    id uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C",
    person_id uuid NOT NULL,
    is_active boolean NOT NULL,
    attributes text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    version bigint NOT NULL
);


--
-- Name: disabled_destinations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.disabled_destinations (
    channel text NOT NULL COLLATE pg_catalog."C",
    destination text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    since timestamp with time zone NOT NULL,
    address text
);


--
-- Name: ended_sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ended_sessions (
    id uuid NOT NULL,
    ended_at timestamp with time zone NOT NULL
);


--
-- Name: idempotency_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idempotency_keys (
    scope text NOT NULL COLLATE pg_catalog."C",
    body_hash text NOT NULL,
    target text NOT NULL,
    used_at timestamp with time zone NOT NULL
);


--
-- Name: invitations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.invitations (
    token_digest text NOT NULL COLLATE pg_catalog."C",
    person_id uuid,
    roles integer,
    groups text[],
    issued_by text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    is_emailed boolean DEFAULT false NOT NULL
);


--
-- Name: known_people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.known_people (
    person text NOT NULL COLLATE pg_catalog."C",
    groups text[] NOT NULL COLLATE pg_catalog."C",
    roles integer NOT NULL,
    as_of timestamp with time zone NOT NULL,
    is_dated boolean NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone,
    issued_at timestamp with time zone
);


--
-- Name: local_accounts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.local_accounts (
    person_id uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    roles integer NOT NULL,
    groups text[] NOT NULL,
    version integer NOT NULL,
    password_hash text,
    password_id uuid,
    failures integer NOT NULL,
    invited_by text,
    reset_at timestamp with time zone,
    signed_in_at timestamp with time zone,
    known_browser_failures integer DEFAULT 0 NOT NULL
);


--
-- Name: local_groups; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.local_groups (
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: person_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.person_names (
    name text NOT NULL COLLATE pg_catalog."C",
    since timestamp with time zone NOT NULL,
    until timestamp with time zone,
    person_id uuid NOT NULL
);


--
-- Name: name_holders; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.name_holders AS
 SELECT n.name,
    n.since,
    n.person_id,
    ('uuid:'::text || (n.person_id)::text) AS person_key
   FROM public.person_names n
  WHERE (NOT (EXISTS ( SELECT 1
           FROM public.person_names later
          WHERE ((later.name = n.name) AND (later.since > n.since)))));


--
-- Name: notification_reads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notification_reads (
    notification_id uuid NOT NULL,
    principal text NOT NULL COLLATE pg_catalog."C",
    read_at timestamp with time zone NOT NULL
);


--
-- Name: people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.people (
    id uuid NOT NULL,
    display_name text,
    left_at timestamp with time zone,
    changed_at timestamp with time zone NOT NULL
);


--
-- Name: person_subjects; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.person_subjects (
    subject text NOT NULL COLLATE pg_catalog."C",
    issuer text NOT NULL COLLATE pg_catalog."C",
    person_id uuid NOT NULL
);


--
-- Name: policy_changes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.policy_changes (
    name text NOT NULL COLLATE pg_catalog."C",
    version integer NOT NULL,
    policy_version integer NOT NULL,
    type text NOT NULL,
    at timestamp with time zone NOT NULL,
    payload text NOT NULL,
    record text NOT NULL,
    prev_hash text NOT NULL,
    hash text NOT NULL
);


--
-- Name: policy_notice_plans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.policy_notice_plans (
    name text NOT NULL COLLATE pg_catalog."C",
    version integer NOT NULL
);


--
-- Name: policy_notice_reads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.policy_notice_reads (
    principal text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    version integer NOT NULL
);


--
-- Name: policy_notices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.policy_notices (
    id uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    version integer NOT NULL,
    recipient text NOT NULL COLLATE pg_catalog."C",
    channel text NOT NULL,
    destination text NOT NULL,
    attempts integer NOT NULL,
    next_attempt_at timestamp with time zone,
    last_error text,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: recovery_links; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recovery_links (
    token_digest text NOT NULL COLLATE pg_catalog."C",
    password_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: schema_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone NOT NULL,
    compatible_from integer DEFAULT 1 NOT NULL
);


--
-- Name: search_rebuild; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.search_rebuild (
    version integer NOT NULL,
    from_version integer NOT NULL,
    after_id uuid NOT NULL,
    done bigint NOT NULL,
    total bigint NOT NULL,
    saw_older_node boolean NOT NULL
);


--
-- Name: session_renewals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.session_renewals (
    session_id uuid NOT NULL,
    holder uuid NOT NULL,
    reserved_until timestamp with time zone NOT NULL,
    answer text
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    id uuid NOT NULL,
    person_digest text NOT NULL COLLATE pg_catalog."C",
    ticket text NOT NULL,
    started_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: sign_in_attempts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sign_in_attempts (
    name_digest text NOT NULL COLLATE pg_catalog."C",
    failures integer NOT NULL,
    attempted_at timestamp with time zone NOT NULL
);


--
-- Name: signed_out_people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.signed_out_people (
    person_digest text NOT NULL COLLATE pg_catalog."C",
    signed_out_at timestamp with time zone NOT NULL,
    idempotency_scope text
);


--
-- Name: signing_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.signing_keys (
    generation integer NOT NULL,
    key_id text NOT NULL COLLATE pg_catalog."C",
    public_key text NOT NULL,
    private_key text NOT NULL,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: token_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.token_keys (
    generation integer NOT NULL,
    key_id text NOT NULL COLLATE pg_catalog."C",
    public_key text NOT NULL,
    private_key text NOT NULL,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: user_preferences; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.user_preferences (
    principal text NOT NULL COLLATE pg_catalog."C",
    preferences text NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    away_until timestamp with time zone
);


--
-- Data for Name: access_versions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.access_versions VALUES ('keys', '90f0bedf-ff97-4de5-84a4-ba2e1cfd7954');
INSERT INTO public.access_versions VALUES ('sessions', 'bf7ab702-b12a-4da9-978a-205cd467f006');
INSERT INTO public.access_versions VALUES ('policies', 'b16d5147-6986-4bac-bd1c-b6a8755b61d7');
INSERT INTO public.access_versions VALUES ('people', 'c72d4c1e-01bb-4064-a6b1-0fdf8bada7cc');


--
-- Data for Name: account_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account_changes VALUES ('01a2c28a-5b82-740b-ad6d-aa3d0004b88a', 1, 'invited', '2026-12-29 16:02:57.044037+00', 'user:oliver', 2, '{group:local-team}', NULL);
INSERT INTO public.account_changes VALUES ('01a2c28a-5b82-740b-ad6d-aa3d0004b88a', 2, 'activated', '2026-12-29 16:02:57.625734+00', 'user:local@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2c28a-5f44-746f-8958-8e1c777157df', 1, 'invited', '2026-12-29 16:02:57.992483+00', 'user:oliver', 2, '{group:local-team}', NULL);


--
-- Data for Name: admin_approval_uses; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_approval_uses VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', '2026-12-29 16:03:21.079718+00');


--
-- Data for Name: admin_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_log VALUES (1, '2026-12-29 16:02:38.81+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:ApiKeys', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:ApiKeys","before":null,"after":{"keys":[{"name":"service:ci","roles":["requester"],"groups":[],"embeds":false}]},"salt":"TY458rkbdHZ5rC370faBDQ=="}', '{"position":1,"type":"settings.changed","at":"2026-12-29T16:02:38.810Z","approvalId":null,"payloadHash":"05527a8e279d6a502d4a6a780806e64f62c03d77d4092c350aa888bad6551dc8"}', '0000000000000000000000000000000000000000000000000000000000000000', '36b270fc2dc5a87385e88112727307fb268cd7fc97adf7ae5207a2dd53124178');
INSERT INTO public.admin_log VALUES (2, '2026-12-29 16:02:50.67+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:Workloads', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:Workloads","before":null,"after":{"workloads":[{"name":"service:shop-deploy","issuer":"https://token.actions.githubusercontent.com","audience":"https://approvals.example.com","claims":["repository_id=123456"],"sameRun":["run_id"],"initiator":"{actor}@example.com","jwksFile":"/tmp/approvals-record-y_9b8pnl/jwks.json"}]},"salt":"FMDfwepzjE8DMB2qriJmfw=="}', '{"position":2,"type":"settings.changed","at":"2026-12-29T16:02:50.670Z","approvalId":null,"payloadHash":"4e5c92b6f9f7f919c7413a2b6cf94983eb1d3c2d704769ab0b6b2054496f57f9"}', '36b270fc2dc5a87385e88112727307fb268cd7fc97adf7ae5207a2dd53124178', '17131a778499c88bc8f6997182e1e53ac12f468eb38cce3e55492866d061959e');
INSERT INTO public.admin_log VALUES (3, '2026-12-29 16:02:56.496+00', 'key.created', 'user:oliver', 'service:nightly', NULL, NULL, '{"actor":"user:oliver","subject":"service:nightly","before":null,"after":{"name":"nightly","roles":["requester"],"groups":["group:platform"],"expiresAt":null,"id":"01a2c28a-5950-7b9c-bca1-e9d98dcb7cd7","prefix":"ak_epQJK"},"salt":"xEF2SGMUYIEzCJWVxlgbeg=="}', '{"position":3,"type":"key.created","at":"2026-12-29T16:02:56.496Z","approvalId":null,"payloadHash":"827f6837f5580e413cb1b90d0f1365f7fed508e6e3c832c881aec00e136dc740"}', '17131a778499c88bc8f6997182e1e53ac12f468eb38cce3e55492866d061959e', '51a6bedead9ce9ad91d5ddfb54492556c7a4e93ca2da533e398726a6be892af2');
INSERT INTO public.admin_log VALUES (4, '2026-12-29 16:02:56.699+00', 'policy.created', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"7jX9GJjYqzh8v/0ApmKUnQ=="}', '{"position":4,"type":"policy.created","at":"2026-12-29T16:02:56.699Z","approvalId":null,"payloadHash":"3f78030b298a86c36bf36d69643e71e7c98107b9076685952fe5427494ac225e"}', '51a6bedead9ce9ad91d5ddfb54492556c7a4e93ca2da533e398726a6be892af2', 'edf6e69570323ad87f6f93d64cdf211cfa4f9590b10bf36584e42436c2db572a');
INSERT INTO public.admin_log VALUES (5, '2026-12-29 16:02:56.848+00', 'policy.updated', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"8Bj+kCBZ0RfMbOmd59FzHg=="}', '{"position":5,"type":"policy.updated","at":"2026-12-29T16:02:56.848Z","approvalId":null,"payloadHash":"68b7bba86ffd68a316152408d0450fe8c5685ca2fd8d5fb3c46102c031877bfc"}', 'edf6e69570323ad87f6f93d64cdf211cfa4f9590b10bf36584e42436c2db572a', '9c78bca7a996fc1e4c87d8430b3513924e7a237050903c30209d811b19c9f72a');
INSERT INTO public.admin_log VALUES (6, '2026-12-29 16:02:56.901+00', 'policy.created', 'user:oliver', 'policy:access', NULL, NULL, '{"actor":"user:oliver","subject":"policy:access","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"tOmwDx0GkIVvbyl8oLvs/Q=="}', '{"position":6,"type":"policy.created","at":"2026-12-29T16:02:56.901Z","approvalId":null,"payloadHash":"f8efb59a3c7888491419f02bcd5d9cff97dc0afab25ab9cc3019f626b2f36905"}', '9c78bca7a996fc1e4c87d8430b3513924e7a237050903c30209d811b19c9f72a', '2fbaad13dcc8cf9008b7664b2f9a2a0b4eaae2de6c98b85f6fd4dbabb5a7b085');
INSERT INTO public.admin_log VALUES (7, '2026-12-29 16:02:56.929+00', 'policy.created', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"ZH8nKKqWb0zxnUm7jE3T3w=="}', '{"position":7,"type":"policy.created","at":"2026-12-29T16:02:56.929Z","approvalId":null,"payloadHash":"7d4da41ba06af906779d9372e95fc2c2bc866b4897d05f1f75d55c622254360d"}', '2fbaad13dcc8cf9008b7664b2f9a2a0b4eaae2de6c98b85f6fd4dbabb5a7b085', '26fe87b4a93ae5d982ca97a50032953300da89a43b650ed9cb6e0efe3807fd56');
INSERT INTO public.admin_log VALUES (8, '2026-12-29 16:02:56.959+00', 'policy.deleted', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":null,"salt":"+mmnqXCb/irNuDszlK9stA=="}', '{"position":8,"type":"policy.deleted","at":"2026-12-29T16:02:56.959Z","approvalId":null,"payloadHash":"5c48e06d1fed67ac9884d2da097e26a56d15d1aa0af769846e6cbfe7d5df96ac"}', '26fe87b4a93ae5d982ca97a50032953300da89a43b650ed9cb6e0efe3807fd56', 'ef38d2d691a15608188869da037d6b0d7250f059b9394ddfe1381b4c032c37da');
INSERT INTO public.admin_log VALUES (9, '2026-12-29 16:02:57.053+00', 'account.invited', 'user:oliver', 'user:local@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:local@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"RCccDCM2OvgbhxO1W4ijUA=="}', '{"position":9,"type":"account.invited","at":"2026-12-29T16:02:57.053Z","approvalId":null,"payloadHash":"a418b4cef01cad1ea9faec1c3228770e75c33e4788885ada37acc920f2dfa3a6"}', 'ef38d2d691a15608188869da037d6b0d7250f059b9394ddfe1381b4c032c37da', '7ccb74861c31f5c4fe2fcb072e95ded94389d01a463b695618539520b358dd9a');
INSERT INTO public.admin_log VALUES (10, '2026-12-29 16:02:57.053+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:local@example.com"},"salt":"7swPsX1ET4kMpfb2WgzXSw=="}', '{"position":10,"type":"group.member-added","at":"2026-12-29T16:02:57.053Z","approvalId":null,"payloadHash":"bdbdbcd81a9b7b2bff0c493443f09e7918e4a2dcddaa01667b062b4a178b5a9c"}', '7ccb74861c31f5c4fe2fcb072e95ded94389d01a463b695618539520b358dd9a', '4321ac48204f3a6d65245f0e3ce1a8e5326a607ef5712b2b292b1a4c0a751d31');
INSERT INTO public.admin_log VALUES (11, '2026-12-29 16:02:57.628+00', 'account.activated', 'user:local@example.com', 'user:local@example.com', NULL, NULL, '{"actor":"user:local@example.com","subject":"user:local@example.com","before":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true},"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"KJq3G1OiWTCZkMIXt7le2Q=="}', '{"position":11,"type":"account.activated","at":"2026-12-29T16:02:57.628Z","approvalId":null,"payloadHash":"87f25187429357e7cbb4eed9d96e34f51ef2ab22536fb0c9c677a97f93362a2e"}', '4321ac48204f3a6d65245f0e3ce1a8e5326a607ef5712b2b292b1a4c0a751d31', '716da12a379700297bd3b2fc6fa9057e668d8a97dcd8ddfb0276da054ec691f3');
INSERT INTO public.admin_log VALUES (15, '2026-12-29 16:03:04.977+00', 'request.overridden', 'user:oliver', 'request:01a2c28a-7a75-721d-a3ba-569d5572c593', NULL, '01a2c28a-7a75-721d-a3ba-569d5572c593:2:1798560184966', '{"actor":"user:oliver","subject":"request:01a2c28a-7a75-721d-a3ba-569d5572c593","before":{"status":"pending"},"after":{"status":"rejected"},"salt":"G3Qsi0ffxHpgsQuGHro8Vg=="}', '{"position":15,"type":"request.overridden","at":"2026-12-29T16:03:04.977Z","approvalId":null,"payloadHash":"017cbec34433aa7e51cbdf320a7400d8e4abc35f5a2c2f1b2bdaa3adda10b19b"}', '09d2cdff3b76b9207076b31ae401434e6dc7b163c90c2412979d664a199346d5', '8256d1f7120a705c72b1622fa115b6b712500ad0df749cfedf5db219a6dc132d');
INSERT INTO public.admin_log VALUES (16, '2026-12-29 16:03:05.488+00', 'request.erased', 'user:oliver', 'request:01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', NULL, '01a2c28a-7c5e-7402-b2c9-c5d29ab966fa:4:1798560185473', '{"actor":"user:oliver","subject":"request:01a2c28a-7c5e-7402-b2c9-c5d29ab966fa","before":{"erased":false},"after":{"erased":true},"salt":"C/cghw/8etDZbuVPdvY3jA=="}', '{"position":16,"type":"request.erased","at":"2026-12-29T16:03:05.488Z","approvalId":null,"payloadHash":"c75fdd827e6f77319dc01100c95fb2122f8a8de2c654eab80d173ff3e00ed293"}', '8256d1f7120a705c72b1622fa115b6b712500ad0df749cfedf5db219a6dc132d', 'e52c19da40713b1d0a319bc8b57e0ba2f15c7b7d86f5f20c32596313844cba33');
INSERT INTO public.admin_log VALUES (17, '2026-12-29 16:03:05.893+00', 'request.erased', 'user:oliver', 'request:01a2c28a-7e02-7843-b372-1c7f86cf6a31', NULL, '01a2c28a-7e02-7843-b372-1c7f86cf6a31:5:1798560185884', '{"actor":"user:oliver","subject":"request:01a2c28a-7e02-7843-b372-1c7f86cf6a31","before":{"erased":false},"after":{"erased":true},"salt":"EL84olKSjALopTwFG23gUQ=="}', '{"position":17,"type":"request.erased","at":"2026-12-29T16:03:05.893Z","approvalId":null,"payloadHash":"8dda98c945c514893ce9d31a49bb5ae1383b31323e49dbecfa3f6f92155e21bf"}', 'e52c19da40713b1d0a319bc8b57e0ba2f15c7b7d86f5f20c32596313844cba33', 'b16df8cdb705b581d55aa9633edca2912c88a1b6d0b41a34d02c1d0e7b3d0653');
INSERT INTO public.admin_log VALUES (18, '2026-12-29 16:03:06.133+00', 'policy.created', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"3trtvugyQeC0uKukAt2dHA=="}', '{"position":18,"type":"policy.created","at":"2026-12-29T16:03:06.133Z","approvalId":null,"payloadHash":"30ac3ab5bb353bdd72459becc02b4c815c62b583e57ff07f05672f3cb2b48307"}', 'b16df8cdb705b581d55aa9633edca2912c88a1b6d0b41a34d02c1d0e7b3d0653', '9328113eacc51f58b8115ba9e2daaaebdd9949f203b115cb291276c1d3e2390e');
INSERT INTO public.admin_log VALUES (19, '2026-12-29 16:03:06.156+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"SJbcKGNx5T5f2SWy113PKg=="}', '{"position":19,"type":"policy.updated","at":"2026-12-29T16:03:06.156Z","approvalId":null,"payloadHash":"80809548ed3c47170af84ac23f2c0233c6222ac4c6a7a21951f7b45fda7326a0"}', '9328113eacc51f58b8115ba9e2daaaebdd9949f203b115cb291276c1d3e2390e', 'a7850fd0457e92ca7623f9cf5654a4dcf3940fcdb267deb0c606b3c1c087d07c');
INSERT INTO public.admin_log VALUES (20, '2026-12-29 16:03:06.175+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":3,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"K0n/dDxkcppviwC2l7dxGw=="}', '{"position":20,"type":"policy.updated","at":"2026-12-29T16:03:06.175Z","approvalId":null,"payloadHash":"237bbeac4f96ba9db60f1bc6eb927ee2177b391ef1a90e965538ba167925b4f2"}', 'a7850fd0457e92ca7623f9cf5654a4dcf3940fcdb267deb0c606b3c1c087d07c', 'cbd2152a66f61685c8d0ed0812a1163b46950a2b29eedca1761e6d6d0810032f');
INSERT INTO public.admin_log VALUES (12, '2026-12-29 16:02:57.993+00', 'account.invited', 'user:oliver', 'user:invited@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:invited@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"jQBr7fDSGdvf4F0FBlH6zg=="}', '{"position":12,"type":"account.invited","at":"2026-12-29T16:02:57.993Z","approvalId":null,"payloadHash":"cddb27c9e9f06386463af6805f0cc2f1671710576e257fc89e4e6ca6339203a0"}', '716da12a379700297bd3b2fc6fa9057e668d8a97dcd8ddfb0276da054ec691f3', '6b31996ead02d15ae49836f7e77e3340af02b53c856ec60aacfb66bc4dd51ff0');
INSERT INTO public.admin_log VALUES (13, '2026-12-29 16:02:57.993+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:invited@example.com"},"salt":"i6LxsJdVznXBl3mfWPs/ig=="}', '{"position":13,"type":"group.member-added","at":"2026-12-29T16:02:57.993Z","approvalId":null,"payloadHash":"1f84adfcb2894a57fd154e2d453ed663250f96de43e6ab0bd7bd75aec943f5a2"}', '6b31996ead02d15ae49836f7e77e3340af02b53c856ec60aacfb66bc4dd51ff0', '4447dece2bd58bde857e7008d66f6616ae60bec3457053ef96ff66fd864beb72');
INSERT INTO public.admin_log VALUES (14, '2026-12-29 16:03:04.933+00', 'request.overridden', 'user:oliver', 'request:01a2c28a-7a42-703a-869c-5b358c37ef4b', NULL, '01a2c28a-7a42-703a-869c-5b358c37ef4b:2:1798560184919', '{"actor":"user:oliver","subject":"request:01a2c28a-7a42-703a-869c-5b358c37ef4b","before":{"status":"pending"},"after":{"status":"approved"},"salt":"1WrxTAIswrgoWe5paacKCg=="}', '{"position":14,"type":"request.overridden","at":"2026-12-29T16:03:04.933Z","approvalId":null,"payloadHash":"0c9ebca6c26674f42438fcc61f60212c7141228f2b5b1d7fbdf3dc4d724aa420"}', '4447dece2bd58bde857e7008d66f6616ae60bec3457053ef96ff66fd864beb72', '09d2cdff3b76b9207076b31ae401434e6dc7b163c90c2412979d664a199346d5');
INSERT INTO public.admin_log VALUES (21, '2026-12-29 16:03:14.877+00', 'settings.changed', 'service:approvals-server', 'settings:Approvals:Admin', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Approvals:Admin","before":null,"after":{"approvals:admin:approvers:0":"user:carol@example.com"},"salt":"xntaPO4RRDG7fs2FrywBSA=="}', '{"position":21,"type":"settings.changed","at":"2026-12-29T16:03:14.877Z","approvalId":null,"payloadHash":"583c65225cc0ea6937e45c8b1c97d764dba0bda63d51eb670ecd776107bd43ae"}', 'cbd2152a66f61685c8d0ed0812a1163b46950a2b29eedca1761e6d6d0810032f', 'd62922b0a31067ac56efa14aa122d589c5c8fb98a3d4af812f879343454f7c61');
INSERT INTO public.admin_log VALUES (22, '2026-12-29 16:03:21.085+00', 'policy.created', 'user:oliver', 'policy:applied', '01a2c28a-b820-7bfb-a41d-12ceceb6e93c', NULL, '{"actor":"user:oliver","subject":"policy:applied","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"JnV0Cemd4CbichyoQet39w=="}', '{"position":22,"type":"policy.created","at":"2026-12-29T16:03:21.085Z","approvalId":"01a2c28a-b820-7bfb-a41d-12ceceb6e93c","payloadHash":"3723f1e08a458a1465bff31aed3006f5a76492eb76fd3ab976a0b2c1d896090b"}', 'd62922b0a31067ac56efa14aa122d589c5c8fb98a3d4af812f879343454f7c61', 'add3aa6b59d4602c2c0cf13fc9bec2caac21301b7c642ca22d51ecb412d4ba0d');


--
-- Data for Name: admin_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_requests VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', '9e78fc27bbf9b130a4b8b919b70e5cd2c348494a70accea793965f167e59f6e5', NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', '3360e977bf9f660b18769f8cc63b10c44916661635528b1b2e6c2a55bbaae532', NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', '3f97a04d6c59afa2a86405cce5f3e928878345ae5715e1182db2e97805b77193', NULL, false, NULL);


--
-- Data for Name: api_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.api_keys VALUES ('01a2c28a-5950-7b9c-bca1-e9d98dcb7cd7', 'nightly', '9565875b7d6b4814525df37245165b9e634ae0752588ea8febb09bf96cd97dbc', 'ak_epQJK', '{requester}', '{platform}', 'user:oliver', '2026-12-29 16:02:56.479+00', NULL, '2026-12-29 16:02:56.542+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: approval_allowances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_allowances VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', '623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83', '2026-12-30 16:03:05.598+00', 3);


--
-- Data for Name: approval_assignees; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_assignees VALUES ('01a2c28a-76db-79e8-8849-f2dc93515ed4', true, 3, '2026-12-29 16:03:04.027+00', '2035-12-27 16:03:04.027+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-771c-7a57-9fd4-7fe42d864e59', true, 0, '2026-12-29 16:03:04.094+00', NULL, NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-771c-7a57-9fd4-7fe42d864e59', true, 0, '2026-12-29 16:03:04.094+00', NULL, NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7729-79ae-b492-1e539fe28282', true, 1, '2026-12-29 16:03:04.105+00', '2035-12-27 16:03:04.105+00', NULL, 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', false, 1, '2026-12-29 16:03:04.124+00', NULL, '2026-12-29 16:03:04.134+00', 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', false, 1, '2026-12-29 16:03:04.124+00', NULL, '2026-12-29 16:03:04.134+00', 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', false, 1, '2026-12-29 16:03:04.212+00', NULL, '2026-12-29 16:03:04.267+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', false, 1, '2026-12-29 16:03:04.212+00', NULL, '2026-12-29 16:03:04.267+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', false, 1, '2026-12-29 16:03:04.212+00', NULL, '2026-12-29 16:03:04.267+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', false, 1, '2026-12-29 16:03:04.212+00', NULL, '2026-12-29 16:03:04.267+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', false, 1, '2026-12-29 16:03:04.329+00', NULL, '2026-12-29 16:03:04.351+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', false, 1, '2026-12-29 16:03:04.371+00', NULL, '2026-12-29 16:03:04.394+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', false, 1, '2026-12-29 16:03:04.371+00', NULL, '2026-12-29 16:03:04.394+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', false, 1, '2026-12-29 16:03:04.371+00', NULL, '2026-12-29 16:03:04.394+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', false, 1, '2026-12-29 16:03:04.371+00', NULL, '2026-12-29 16:03:04.394+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', true, 1, '2026-12-29 16:03:04.411+00', '2035-12-27 16:03:04.411+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', true, 1, '2026-12-29 16:03:04.411+00', '2035-12-27 16:03:04.411+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', true, 1, '2026-12-29 16:03:04.454+00', '2035-12-27 16:03:04.454+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', true, 1, '2026-12-29 16:03:04.454+00', '2035-12-27 16:03:04.454+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', true, 1, '2026-12-29 16:03:04.482+00', '2035-12-27 16:03:04.482+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', true, 1, '2026-12-29 16:03:04.482+00', '2035-12-27 16:03:04.482+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', true, 1, '2026-12-29 16:03:04.482+00', '2035-12-27 16:03:04.482+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', true, 1, '2026-12-29 16:03:04.514+00', '2035-12-27 16:03:04.514+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', true, 1, '2026-12-29 16:03:04.514+00', '2035-12-27 16:03:04.514+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', true, 1, '2026-12-29 16:03:04.514+00', '2035-12-27 16:03:04.514+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', true, 1, '2026-12-29 16:03:04.542+00', '2035-12-27 16:03:04.542+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', true, 1, '2026-12-29 16:03:04.542+00', '2035-12-27 16:03:04.542+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', false, 1, '2026-12-29 16:03:04.542+00', '2035-12-27 16:03:04.542+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', true, 1, '2026-12-29 16:03:04.611+00', '2035-12-27 16:03:04.611+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', true, 1, '2026-12-29 16:03:04.611+00', '2035-12-27 16:03:04.611+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', true, 1, '2026-12-29 16:03:04.611+00', '2035-12-27 16:03:04.611+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', false, 1, '2026-12-29 16:03:04.611+00', '2035-12-27 16:03:04.611+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', true, 1, '2026-12-29 16:03:04.668+00', '2035-12-27 16:03:04.668+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', false, 1, '2026-12-29 16:03:04.695+00', '2035-12-27 16:03:04.695+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', false, 1, '2026-12-29 16:03:04.695+00', '2035-12-27 16:03:04.695+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', true, 1, '2026-12-29 16:03:04.695+00', '2035-12-27 16:03:04.695+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', true, 1, '2026-12-29 16:03:04.695+00', '2035-12-27 16:03:04.695+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', false, 1, '2026-12-29 16:03:04.717+00', NULL, '2026-12-29 16:03:04.742+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', false, 1, '2026-12-29 16:03:04.717+00', NULL, '2026-12-29 16:03:04.742+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', false, 1, '2026-12-29 16:03:04.717+00', NULL, '2026-12-29 16:03:04.742+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', false, 1, '2026-12-29 16:03:04.717+00', NULL, '2026-12-29 16:03:04.742+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', false, 1, '2026-12-29 16:03:04.717+00', NULL, '2026-12-29 16:03:04.742+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', true, 1, '2026-12-29 16:03:04.799+00', '2035-12-27 16:03:04.799+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', false, 1, '2026-12-29 16:03:04.812+00', NULL, '2026-12-29 16:03:04.824+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', false, 1, '2026-12-29 16:03:04.812+00', NULL, '2026-12-29 16:03:04.824+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', true, 1, '2026-12-29 16:03:04.833+00', '2035-12-27 16:03:04.833+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', true, 1, '2026-12-29 16:03:04.833+00', '2035-12-27 16:03:04.833+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', true, 1, '2026-12-29 16:03:04.833+00', '2035-12-27 16:03:04.833+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', true, 1, '2026-12-29 16:03:04.833+00', '2035-12-27 16:03:04.833+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a16-749f-8a83-6032bc4b97f3', false, 1, '2026-12-29 16:03:04.854+00', NULL, '2026-12-29 16:03:04.866+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', false, 1, '2026-12-29 16:03:04.877+00', NULL, '2026-12-29 16:03:04.89+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79b0-714a-a6cc-51087be31e8a', false, 1, '2026-12-29 16:03:04.752+00', NULL, '2026-12-29 16:03:05.264+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79ba-7dd5-aeda-16c5847c400c', false, 1, '2026-12-29 16:03:04.762+00', NULL, '2026-12-29 16:03:05.265+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', false, 1, '2026-12-29 16:03:04.777+00', NULL, '2026-12-29 16:03:06.05+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a42-703a-869c-5b358c37ef4b', false, 1, '2026-12-29 16:03:04.898+00', NULL, '2026-12-29 16:03:04.919+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7a75-721d-a3ba-569d5572c593', false, 1, '2026-12-29 16:03:04.949+00', NULL, '2026-12-29 16:03:04.966+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', false, 1, '2026-12-29 16:03:04.995+00', NULL, '2026-12-29 16:03:04.995+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7aae-74e6-b26a-5fdbd99e7371', true, 1, '2026-12-29 16:03:05.006+00', '2035-12-27 16:03:05.006+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', false, 1, '2026-12-29 16:03:05.013+00', NULL, '2026-12-29 16:03:05.02+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', true, 1, '2026-12-29 16:03:05.027+00', '2035-12-27 16:03:05.027+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', false, 1, '2026-12-29 16:03:05.027+00', '2035-12-27 16:03:05.027+00', NULL, 'user:list@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', true, 1, '2026-12-29 16:03:05.047+00', '2035-12-27 16:03:05.047+00', NULL, 'user:away@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', true, 1, '2026-12-29 16:03:05.047+00', '2035-12-27 16:03:05.047+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', false, 1, '2026-12-29 16:03:05.06+00', NULL, '2026-12-29 16:03:05.076+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', false, 1, '2026-12-29 16:03:05.06+00', NULL, '2026-12-29 16:03:05.076+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', false, 1, '2026-12-29 16:03:05.06+00', NULL, '2026-12-29 16:03:05.076+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', false, 1, '2026-12-29 16:03:05.06+00', NULL, '2026-12-29 16:03:05.076+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', false, 1, '2026-12-29 16:03:05.086+00', NULL, '2026-12-29 16:03:05.093+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', false, 1, '2026-12-29 16:03:05.102+00', NULL, '2026-12-29 16:03:05.111+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', false, 1, '2026-12-29 16:03:05.147+00', NULL, '2026-12-29 16:03:05.16+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', true, 1, '2026-12-29 16:03:04.799+00', '2035-12-27 16:03:04.799+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', true, 1, '2026-12-29 16:03:05.358+00', '2035-12-27 16:03:05.358+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', true, 1, '2026-12-29 16:03:05.358+00', '2035-12-27 16:03:05.358+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', false, 1, '2026-12-29 16:03:05.438+00', NULL, '2026-12-29 16:03:05.448+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', false, 1, '2026-12-29 16:03:05.559+00', NULL, '2026-12-29 16:03:05.598+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7d17-7011-ae7b-f3c374ed2308', false, 1, '2026-12-29 16:03:05.694+00', NULL, '2026-12-29 16:03:05.694+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', false, 1, '2026-12-29 16:03:05.727+00', NULL, '2026-12-29 16:03:05.727+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', false, 1, '2026-12-29 16:03:05.767+00', NULL, '2026-12-29 16:03:05.774+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', false, 1, '2026-12-29 16:03:05.813+00', NULL, '2026-12-29 16:03:05.813+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', false, 1, '2026-12-29 16:03:05.822+00', '2035-12-27 16:03:05.822+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', true, 1, '2026-12-29 16:03:05.822+00', '2035-12-27 16:03:05.822+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', false, 1, '2026-12-29 16:03:05.844+00', NULL, '2026-12-29 16:03:05.851+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', false, 1, '2026-12-29 16:03:05.858+00', NULL, '2026-12-29 16:03:05.864+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', false, 1, '2026-12-29 16:03:05.91+00', NULL, '2026-12-29 16:03:05.933+00', 'group:local-team');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', false, 1, '2026-12-29 16:03:05.91+00', NULL, '2026-12-29 16:03:05.933+00', 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', true, 1, '2026-12-29 16:03:05.994+00', '2035-12-27 16:03:05.994+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', false, 1, '2026-12-29 16:03:05.994+00', '2035-12-27 16:03:05.994+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', false, 1, '2026-12-29 16:03:05.994+00', '2035-12-27 16:03:05.994+00', NULL, 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', false, 1, '2026-12-29 16:03:06.005+00', NULL, '2026-12-29 16:03:06.012+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', false, 1, '2026-12-29 16:03:06.005+00', NULL, '2026-12-29 16:03:06.012+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', false, 1, '2026-12-29 16:03:06.005+00', NULL, '2026-12-29 16:03:06.012+00', 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', false, 1, '2026-12-29 16:03:04.777+00', NULL, '2026-12-29 16:03:06.05+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', false, 1, '2026-12-29 16:03:06.076+00', NULL, '2026-12-29 16:03:06.092+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', true, 1, '2026-12-29 16:03:06.115+00', '2035-12-27 16:03:06.115+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', true, 1, '2026-12-29 16:03:06.115+00', '2035-12-27 16:03:06.115+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', true, 1, '2026-12-29 16:03:20.957+00', '2027-01-01 16:03:20.957+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', false, 1, '2026-12-29 16:03:20.775+00', NULL, '2026-12-29 16:03:21+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', false, 1, '2026-12-29 16:03:20.912+00', NULL, '2026-12-29 16:03:21.026+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', true, 1, '2026-12-29 16:03:25.809+00', '2026-12-29 16:03:28.809+00', NULL, 'user:nobody');


--
-- Data for Name: approval_audit_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-76db-79e8-8849-f2dc93515ed4', 1, '2026-12-29 16:03:04.027+00', 1, '1122', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BAc5sbseY4iMe8uxCJ4DgA==","event":{"id":"01a2c28a-76db-79e8-8849-f2dc93515ed4","request":{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.027Z","autoApproval":null}}', '{"approvalId":"01a2c28a-76db-79e8-8849-f2dc93515ed4","version":1,"type":"requested","at":"2026-12-29T16:03:04.027Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"33781b48d94603ca5c089404e6113467c680040fa6a3ca6b1c090125b612d836"}', '0000000000000000000000000000000000000000000000000000000000000000', '8a858212afeddaca02515b50f20ddf764466656ed0571cd8ede764be2c049020', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-771c-7a57-9fd4-7fe42d864e59', 1, '2026-12-29 16:03:04.094+00', 2, '1123', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"f4ExGyEx2gBmF2W6Fd1ioA==","event":{"id":"01a2c28a-771c-7a57-9fd4-7fe42d864e59","request":{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":null,"autoApproval":null}}', '{"approvalId":"01a2c28a-771c-7a57-9fd4-7fe42d864e59","version":1,"type":"requested","at":"2026-12-29T16:03:04.094Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"88a62b1df5968f3a592188bd606fa35d720be2515dcaa18a2d4e20903c69fdbb"}', '0000000000000000000000000000000000000000000000000000000000000000', '42582d90684077aa1ee9b3349a30945ddf839743d9fe9d2a67c13ea614c6ff4d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7729-79ae-b492-1e539fe28282', 1, '2026-12-29 16:03:04.105+00', 3, '1124', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NX4RxI0k0aDG4duL8u8gXA==","event":{"id":"01a2c28a-7729-79ae-b492-1e539fe28282","request":{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.105Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7729-79ae-b492-1e539fe28282","version":1,"type":"requested","at":"2026-12-29T16:03:04.105Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ac8065f81def49e55b37fd0230e203a0d9c7357093328106c533703dc3b16bdb"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e3e6d8af61765495555d06321b6a130add957be3641c5169fa2879ee109f5526', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', 1, '2026-12-29 16:03:04.124+00', 4, '1125', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"0Za07HOO/YCLeA2tb0VxtQ==","event":{"id":"01a2c28a-773b-757c-9e34-9ba490095626","request":{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.124Z","autoApproval":null}}', '{"approvalId":"01a2c28a-773b-757c-9e34-9ba490095626","version":1,"type":"requested","at":"2026-12-29T16:03:04.124Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"49ec88e64563f3a4a0ca7cd7e79e9d55f7707e0d2fa7a63f5f8e1d2142887912"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b802d0316b0ad4656677efbe88d66832ea7459527a8897fbad533da47d238d88', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', 2, '2026-12-29 16:03:04.134+00', 5, '1126', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"9ll3C1zGADdH156G18lTOQ==","event":{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[]}}', '{"approvalId":"01a2c28a-773b-757c-9e34-9ba490095626","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.134Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"9035b60af831f469bf6c6fc9a772f080ef575220553c099b5978565dfe77fc47"}', 'b802d0316b0ad4656677efbe88d66832ea7459527a8897fbad533da47d238d88', '3f6e2b05229a14670794326d81e0968a40eb98f1d682779580b515ae4d77b9a8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', 3, '2026-12-29 16:03:04.134+00', 6, '1126', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"SmSliG70fUxacWkXqXV8+w==","event":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-773b-757c-9e34-9ba490095626","version":3,"type":"decided","at":"2026-12-29T16:03:04.134Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"cf2e2e395c263c0a6ae68e63810750e2c3cc43c702edbabb9053a08bba87228b"}', '3f6e2b05229a14670794326d81e0968a40eb98f1d682779580b515ae4d77b9a8', '1c5bb108d0a7a468d1c42a1bef6107a6a02733ef2b988675beeb4e8dc0746d4a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', 2, '2026-12-29 16:03:04.461+00', 23, '1143', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"tA39WDr1etv5VIyJeezoLw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7886-7245-bd40-b0676f210f0e","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.461Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"64318a262205658626192aaf7668e815460305f0964027c55a20c334a0c39fa4"}', '936b9ca0ade18b261e1bc053664e5832baaef3cd6270380e08f20c1cfb1a468b', 'a9c274da1f5af05476c6973bd4a8f146da9b112c29adac41b3693d4bd9a77759', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 3, '2026-12-29 16:03:05.448+00', 102, '1230', 'decided', NULL, '{"approvalId":"01a2c28a-7c5e-7402-b2c9-c5d29ab966fa","version":3,"type":"decided","at":"2026-12-29T16:03:05.448Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"fee6309655d836182ea22b23365a5a1f2450c1256b5c91a11081250963781be3"}', '7e553d0d4942f4f975026f4b7108715aaaf689c3eb6c781a1c74d2fe2f3bed7e', '3366378e7aff9b1cbe494dbcfb3b9d8d14fa99e0c8c4eb1c7cc4d527c508eb0f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 1, '2026-12-29 16:03:04.212+00', 7, '1128', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ObS0QosgXjnz/1dVcEWkyQ==","event":{"id":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","request":{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.212Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","version":1,"type":"requested","at":"2026-12-29T16:03:04.212Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e2b976dcf26e4b290f964929c077c64a8e4854fd9683f982b31b37ac17871608"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fec34c4447a8cc7a77448224169f889fa0efaa6da92492075ef844868de74b32', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 2, '2026-12-29 16:03:04.224+00', 8, '1129', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ekwV280xhCnZj0d8DE4C2Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.224Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"106a32890c1100ae79bbdc0fb9852b1801654d80ff0430420e050e2d101a94b1"}', 'fec34c4447a8cc7a77448224169f889fa0efaa6da92492075ef844868de74b32', 'a7a68ab88357bcadb8cf097e73aec4402bafae4d00f12e6f536959b0becf0d18', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 3, '2026-12-29 16:03:04.267+00', 9, '1130', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"oyVwf3CCJvNJC4uqqpjpqg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","version":3,"type":"vote-cast","at":"2026-12-29T16:03:04.267Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"7fe521d906b1cde39bc83d05ce0079af159add0511b9905ea88a69adfd60b80d"}', 'a7a68ab88357bcadb8cf097e73aec4402bafae4d00f12e6f536959b0becf0d18', 'eef90f6896424b65ced39705f1130e0d4ced4f6f3fdb6886bee2b8d961e03a73', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, '2026-12-29 16:03:04.267+00', 10, '1130', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"C7xW8ICEUBSM+SiTmUuVXg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"}}}', '{"approvalId":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","version":4,"type":"decided","at":"2026-12-29T16:03:04.267Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"ca18cb19b4b080221fc5ec815252d6fed99da8f2a6b8e4e716409505baf8693b"}', 'eef90f6896424b65ced39705f1130e0d4ced4f6f3fdb6886bee2b8d961e03a73', '3f358308f8a6a8f16a2cb10a77d997659b074b055360a719eb6fa7623fa39e06', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 5, '2026-12-29 16:03:04.314+00', 11, '1131', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Cnq/EmKbh+M1u8AI5L704Q==","event":{"by":"user:ann@example.com","text":"After the decision"}}', '{"approvalId":"01a2c28a-7794-7ff9-8df5-ea548174dfe1","version":5,"type":"commented","at":"2026-12-29T16:03:04.314Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ea31a3d1e54f5e95b3a286b6cc67476fba78aa358cafd034d301dcb7316c6528"}', '3f358308f8a6a8f16a2cb10a77d997659b074b055360a719eb6fa7623fa39e06', 'b9175a7e776e9d9169783d56c465f879a6118b221beaba14b6005f14d63f4c8e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', 1, '2026-12-29 16:03:04.329+00', 12, '1132', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uxPRwqd4UX4xs+AS+oM80w==","event":{"id":"01a2c28a-7809-7378-84f7-6b11fbbeefec","request":{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.329Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7809-7378-84f7-6b11fbbeefec","version":1,"type":"requested","at":"2026-12-29T16:03:04.329Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ea810fe3667198d8d4f93d77516927820c1ee61884cd2c53c174bd5b76621ad2"}', '0000000000000000000000000000000000000000000000000000000000000000', '0c83711505ca317ed445883bc83cb9be97e74bf53d31081afab558befa9ea3c0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', 2, '2026-12-29 16:03:04.351+00', 13, '1133', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"tBy8NQkro49QjUEDxUT/KA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7809-7378-84f7-6b11fbbeefec","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.351Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"85d20afef8251f12354d7c2e01915cd97118f21683df59a189dd3b7a0def55e2"}', '0c83711505ca317ed445883bc83cb9be97e74bf53d31081afab558befa9ea3c0', '97d57150a11b0b29076d24e0bd5655faac80bb2cd1034e22e0f8ed3169e5cd44', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', 3, '2026-12-29 16:03:04.351+00', 14, '1133', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"mMHRvjJOtEiFhSRDPXss+g==","event":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null}}', '{"approvalId":"01a2c28a-7809-7378-84f7-6b11fbbeefec","version":3,"type":"decided","at":"2026-12-29T16:03:04.351Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"221a09703e5206cd4d8f3a73dad24c8000b2f1cd9eeb4ed4ba09c6ed31f9c605"}', '97d57150a11b0b29076d24e0bd5655faac80bb2cd1034e22e0f8ed3169e5cd44', '7a50db560c83b63c5398fb6256a83d62290d3bcb674f5f40f9e831e3866030ec', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', 1, '2026-12-29 16:03:04.371+00', 15, '1135', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EFyQl338B7FMyYrXEt3EBQ==","event":{"id":"01a2c28a-7832-772c-8a8d-c3abe01f03c6","request":{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.371Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7832-772c-8a8d-c3abe01f03c6","version":1,"type":"requested","at":"2026-12-29T16:03:04.371Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1112e803c2f47a9f5f5cbc59b6e90818758f5221e76448f327190b6b33e7b369"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ba188bceb51743ac88c9a913874a1b18a6d84ff16d64128f42eb8abfa05cb039', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', 2, '2026-12-29 16:03:04.385+00', 16, '1136', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KWS2XG8J2H0rmWUWlG6dkA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2c28a-7832-772c-8a8d-c3abe01f03c6","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.385Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"ddd20e7acd78d865cf420532a75fbadfbbe128aceddd99fe4e0c4921f1606e30"}', 'ba188bceb51743ac88c9a913874a1b18a6d84ff16d64128f42eb8abfa05cb039', 'e990c05a5f82e640701a18a670051371884457ac1a511d72de213d09a8557282', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', 3, '2026-12-29 16:03:04.394+00', 17, '1137', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"lJzu0XMY0z2AB9g1nHH9Kg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2c28a-7832-772c-8a8d-c3abe01f03c6","version":3,"type":"vote-cast","at":"2026-12-29T16:03:04.394Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1fe39acfe00755edd89c1cd5c72868e1d1b89e3d731d19c2d83fcff58f703c45"}', 'e990c05a5f82e640701a18a670051371884457ac1a511d72de213d09a8557282', '2e8fdb5a4d553e2f6e32cdde2b8279b1bf462b1e5bbc154835f023a3337cf459', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, '2026-12-29 16:03:04.394+00', 18, '1137', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"8rKBFgn+hCrqClZktA2SyA==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7832-772c-8a8d-c3abe01f03c6","version":4,"type":"decided","at":"2026-12-29T16:03:04.394Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7f30412218cf72092cd7071f9d8fddff2152c7bcda35aa2c83cf1825a152359e"}', '2e8fdb5a4d553e2f6e32cdde2b8279b1bf462b1e5bbc154835f023a3337cf459', '554a86373ff928c54f8502eb52dc5d46c9711fee43813a9a9d373781c30c67d5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', 1, '2026-12-29 16:03:04.411+00', 19, '1138', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"SvZMK+HxpxXbSEUbzgR2dg==","event":{"id":"01a2c28a-785b-789b-8425-ca341eb4fbe8","request":{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.411Z","autoApproval":null}}', '{"approvalId":"01a2c28a-785b-789b-8425-ca341eb4fbe8","version":1,"type":"requested","at":"2026-12-29T16:03:04.411Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3ba5d3a3acdb28cad44f87c9b74343d45f994915e071199f91f2cd52ae1c9c92"}', '0000000000000000000000000000000000000000000000000000000000000000', '6a4b370317452b00d40fc25446053a13c576eef393532ac5145d1825e48c7eef', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', 2, '2026-12-29 16:03:04.418+00', 20, '1139', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"f/NIeZkipNO9tIJbV0ul1Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-785b-789b-8425-ca341eb4fbe8","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.418Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"4f9551af05b777fcce8444df6bf10251dc85486ffd6bd92c2b7513a982293bb5"}', '6a4b370317452b00d40fc25446053a13c576eef393532ac5145d1825e48c7eef', '647afd7ee0eed9c610ca8bac30c838270109809fd57aac465f6ea238b9a16e3c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', 3, '2026-12-29 16:03:04.439+00', 21, '1141', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gIIZK2n4qy6qMsok97uHBQ==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2c28a-785b-789b-8425-ca341eb4fbe8","version":3,"type":"vote-retracted","at":"2026-12-29T16:03:04.439Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"09c316adb92406871e1191699a1acf900d2f32b4f332d89e6e6caca0e934b1f4"}', '647afd7ee0eed9c610ca8bac30c838270109809fd57aac465f6ea238b9a16e3c', 'a34ba0b06ccf1f32e470c21fd00a1ec14aac891fc6711e1dc1498d54a9efc6b2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', 1, '2026-12-29 16:03:04.454+00', 22, '1142', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ZInaYl/SoK2yafCVGlszkQ==","event":{"id":"01a2c28a-7886-7245-bd40-b0676f210f0e","request":{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.454Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7886-7245-bd40-b0676f210f0e","version":1,"type":"requested","at":"2026-12-29T16:03:04.454Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e5282767c425f51c37f7add03e752fc203474edeb209c89ba6e11f085f8fbe02"}', '0000000000000000000000000000000000000000000000000000000000000000', '936b9ca0ade18b261e1bc053664e5832baaef3cd6270380e08f20c1cfb1a468b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', 3, '2026-12-29 16:03:04.468+00', 24, '1144', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7RHFp7PCxJoSQbjT1rCIVw==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2c28a-7886-7245-bd40-b0676f210f0e","version":3,"type":"vote-retracted","at":"2026-12-29T16:03:04.468Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"bc7fd2fdf7dcd76481c47855341daa249b8bdd59ba97faf92b3f0ee098cb634d"}', 'a9c274da1f5af05476c6973bd4a8f146da9b112c29adac41b3693d4bd9a77759', 'cbf617e156abb4a28b76a12865cbe50c952f57a24d9b3776d1c846aa108e91bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', 4, '2026-12-29 16:03:04.475+00', 25, '1145', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"aWoQpd65MK39dVeMZyBUOw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7886-7245-bd40-b0676f210f0e","version":4,"type":"vote-cast","at":"2026-12-29T16:03:04.475Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"511c4766b97c5f576102fd69db6511c71ab31d21476287e3decd98f7af9e12f6"}', 'cbf617e156abb4a28b76a12865cbe50c952f57a24d9b3776d1c846aa108e91bd', '38dd549bd648c4f51c83442d83b6a2f5dc9849d87cf53814fc67e1afb942a87b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', 1, '2026-12-29 16:03:04.482+00', 26, '1146', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"YH7+JuzoqK/JraG3rChHbg==","event":{"id":"01a2c28a-78a2-7619-b9a3-094805fd56f2","request":{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.482Z","autoApproval":null}}', '{"approvalId":"01a2c28a-78a2-7619-b9a3-094805fd56f2","version":1,"type":"requested","at":"2026-12-29T16:03:04.482Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0b4ef450d0eb7f395b2df82a05382bdce3558a260c5c3da4bc3db7436059617f"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ea124fb9d55028d5038ad49352fe2e7c66261df1647361e210aee53b980841bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', 2, '2026-12-29 16:03:04.493+00', 27, '1147', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xcYwKD048OPs8yAclw9Z0g==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2c28a-78a2-7619-b9a3-094805fd56f2","version":2,"type":"delegated","at":"2026-12-29T16:03:04.493Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7f0a12a408ac7339a4be8359f8501d6fa6c6f05f8f868a4ec9e8779bc5c49e9a"}', 'ea124fb9d55028d5038ad49352fe2e7c66261df1647361e210aee53b980841bd', '57eb057d2be36ec4155db632ae357cc4038a202b47c315dfcf5975ca3e1afdb5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', 1, '2026-12-29 16:03:04.514+00', 28, '1148', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"avi1+bG3zIdKx86ANCLA/g==","event":{"id":"01a2c28a-78c1-72cd-9fc8-10938a4fa133","request":{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.514Z","autoApproval":null}}', '{"approvalId":"01a2c28a-78c1-72cd-9fc8-10938a4fa133","version":1,"type":"requested","at":"2026-12-29T16:03:04.514Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3c7f1e059eb2acd75dd712fbc90a17215789816aa8b7a45091e51a78e9edcddf"}', '0000000000000000000000000000000000000000000000000000000000000000', '874239f74db076731b84340804b2e62b80eaffe6a220b7f6656876482784d0c9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', 2, '2026-12-29 16:03:04.521+00', 29, '1149', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NPkuNKl0ms2x/UtJxKXRiA==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2c28a-78c1-72cd-9fc8-10938a4fa133","version":2,"type":"delegated","at":"2026-12-29T16:03:04.521Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e7843f778519018939b23bfe3035de64873a3055a7059763aa1ee73ec987b9ba"}', '874239f74db076731b84340804b2e62b80eaffe6a220b7f6656876482784d0c9', '75db45ac3401f32b6652d4f7c39bc9a8caaacdca93919f9dacfba64ac16a58f5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', 3, '2026-12-29 16:03:04.528+00', 30, '1150', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"edES8NaGpOWWVUXUla5qRg==","event":{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2c28a-78c1-72cd-9fc8-10938a4fa133","version":3,"type":"vote-cast","at":"2026-12-29T16:03:04.528Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"fa6bd2a135eb154f7de916243849f481b823baa92652dfd25d577c38a11fdd11"}', '75db45ac3401f32b6652d4f7c39bc9a8caaacdca93919f9dacfba64ac16a58f5', 'ce52e11049c7a2e0e1b4b6360b6b516148bc7d915126e10f28187c7360abcc33', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', 1, '2026-12-29 16:03:04.542+00', 31, '1151', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"iXZR6eUHb2uv0aFx0giuFA==","event":{"id":"01a2c28a-78de-7251-8830-107c08e399ae","request":{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.542Z","autoApproval":null}}', '{"approvalId":"01a2c28a-78de-7251-8830-107c08e399ae","version":1,"type":"requested","at":"2026-12-29T16:03:04.542Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e4cb597aaa12b603229952057d59486b6ea64342369c43188ceca496ac2dc461"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e143b0f9f70078d49150e6c1bb457d08dca9e0b2fbd9145ac0365e698a553454', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', 2, '2026-12-29 16:03:04.549+00', 32, '1152', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"t9JUxMwh8VRmfImZUmsZqw==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2c28a-78de-7251-8830-107c08e399ae","version":2,"type":"delegated","at":"2026-12-29T16:03:04.549Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7d01a3d95c8f19a5fab34b957c15f15216332dc98cf868a9c1ba9db704a5a5fa"}', 'e143b0f9f70078d49150e6c1bb457d08dca9e0b2fbd9145ac0365e698a553454', 'd00e92bbadc58d0c1c41847bf8a38775ef76bd08d2d1227b9003860b9c8deed7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', 3, '2026-12-29 16:03:04.568+00', 33, '1153', 'delegation-revoked', '{"type":"delegation-revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"v8UP55/RrY9pJsFfPV+UlQ==","event":{"from":"user:bob@example.com","to":"user:dave"}}', '{"approvalId":"01a2c28a-78de-7251-8830-107c08e399ae","version":3,"type":"delegation-revoked","at":"2026-12-29T16:03:04.568Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f79c164c35dcb4df026a00e1dc969d46a48d389a942d52e3e20eac9fa218ee40"}', 'd00e92bbadc58d0c1c41847bf8a38775ef76bd08d2d1227b9003860b9c8deed7', '4a52604d70e223b17a5c0854fded43b1eaf3ad3a8f236e776fec818ad11491f7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', 4, '2026-12-29 16:03:04.599+00', 34, '1155', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uqhfcj6m8ISwNbMVkc8S+Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-78de-7251-8830-107c08e399ae","version":4,"type":"vote-cast","at":"2026-12-29T16:03:04.599Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"8af18cf31a999aa6054b255149e4b1cef965afdb7f6626d73ee6f382c014ac13"}', '4a52604d70e223b17a5c0854fded43b1eaf3ad3a8f236e776fec818ad11491f7', '1189f8b0accd67ae021a773d08a6b86d34f680c6cf9442456870ce1b44af1e5d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', 1, '2026-12-29 16:03:04.611+00', 35, '1156', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1kHBcnU7kJ+tAvJxXuq/LA==","event":{"id":"01a2c28a-7923-7725-817a-ed1a6f19de1c","request":{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.611Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7923-7725-817a-ed1a6f19de1c","version":1,"type":"requested","at":"2026-12-29T16:03:04.611Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4585e4b479363690f0be874368f8fc265d68b8aff689d30e3f787b386bf9cd19"}', '0000000000000000000000000000000000000000000000000000000000000000', '6be78d8dd1cba8bb8a82ec0cde79e4e3e42ad5066779c52d7e5df53a685b2ee9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', 2, '2026-12-29 16:03:04.625+00', 36, '1157', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"G8grjhcOtRJtlt9XRPyX/w==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2c28a-7923-7725-817a-ed1a6f19de1c","version":2,"type":"delegated","at":"2026-12-29T16:03:04.625Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ea871bc348a008f390cc8324603104cc4fc9a7f1b6552d8f6ef1c05d73f29782"}', '6be78d8dd1cba8bb8a82ec0cde79e4e3e42ad5066779c52d7e5df53a685b2ee9', 'b256061e97c60da99d9c26a0b55b83a0d266ac4d3898b5e51578b29c51fd07d9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', 3, '2026-12-29 16:03:04.647+00', 37, '1158', 'delegated', '{"type":"delegated","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"x7enRIUa7bH2GjC9xKK0Zg==","event":{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"automatic":false}}', '{"approvalId":"01a2c28a-7923-7725-817a-ed1a6f19de1c","version":3,"type":"delegated","at":"2026-12-29T16:03:04.647Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ca6e9623a1412e1b2ed45443e3bcaaf09589c92948db57d3971586c2aab803b2"}', 'b256061e97c60da99d9c26a0b55b83a0d266ac4d3898b5e51578b29c51fd07d9', 'adbf97529e701e926b41892eaa7f2fdf49d8c0cc47e7c8d29b8b8e86d20aaf32', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', 4, '2026-12-29 16:03:04.656+00', 38, '1159', 'vote-cast', '{"type":"vote-cast","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"0AkmtYGgqS8wgmVZJqih2A==","event":{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2c28a-7923-7725-817a-ed1a6f19de1c","version":4,"type":"vote-cast","at":"2026-12-29T16:03:04.656Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"bb00eeda9c2a83b068a188ac4ee40decbd89a22815be64f3069c1706df2cb787"}', 'adbf97529e701e926b41892eaa7f2fdf49d8c0cc47e7c8d29b8b8e86d20aaf32', '4dbb111f8e588518644d239ca4e2c7febfb6cc96f94f6afad172b0d3ace5b8dd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', 1, '2026-12-29 16:03:04.668+00', 39, '1161', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HJazjXRwB0dsLPg3HV4Ttw==","event":{"id":"01a2c28a-795b-796d-841a-b38e9fab6d95","request":{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.668Z","autoApproval":null}}', '{"approvalId":"01a2c28a-795b-796d-841a-b38e9fab6d95","version":1,"type":"requested","at":"2026-12-29T16:03:04.668Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b56ef991bc8c4a14dc60f8e2247297d784a1db54b19f4ea3263c7f71320ee5e7"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c1c7c84e5e94ab4d15d267617f2a3f73508533d9c38b5a28f0ae5164883ff0c2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', 2, '2026-12-29 16:03:04.674+00', 40, '1162', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"U8W/jLtrujKTaUZqBCUSbw==","event":{"by":"user:ann@example.com","text":"Please look"}}', '{"approvalId":"01a2c28a-795b-796d-841a-b38e9fab6d95","version":2,"type":"commented","at":"2026-12-29T16:03:04.674Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"15eee3699b21e1b09ebb992bd773c447c07fc08e092c071cc33b46a857064c7b"}', 'c1c7c84e5e94ab4d15d267617f2a3f73508533d9c38b5a28f0ae5164883ff0c2', '3b4bc47d60b176dc4dd6a844a65dc4a1a54045ba2520db99b33bad52f1f36a4d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', 3, '2026-12-29 16:03:04.68+00', 41, '1163', 'commented', '{"type":"commented","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"lIbyEVRZt0Cf/AgdVEUV+g==","event":{"by":"user:bob@example.com","text":"Why now?\nSecond line"}}', '{"approvalId":"01a2c28a-795b-796d-841a-b38e9fab6d95","version":3,"type":"commented","at":"2026-12-29T16:03:04.680Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bb285d619893bdeac7a10c94fb5790b4ff5f8bd68ce526538e02a84604e1bae6"}', '3b4bc47d60b176dc4dd6a844a65dc4a1a54045ba2520db99b33bad52f1f36a4d', '568504e6abc8f433ff67ee7015ddabe0da5e20abdd13da0d05c29aa28dd4b150', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', 4, '2026-12-29 16:03:04.685+00', 42, '1164', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"irSOnZKdqMLtfsjOnWUfGA==","event":{"by":"user:ann@example.com","text":"Because ‘of’ it"}}', '{"approvalId":"01a2c28a-795b-796d-841a-b38e9fab6d95","version":4,"type":"commented","at":"2026-12-29T16:03:04.685Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"59d64b5f95fd94e63e333d22fdbbce67361a994d41c2353d3ec1e82d1ac020f1"}', '568504e6abc8f433ff67ee7015ddabe0da5e20abdd13da0d05c29aa28dd4b150', 'be52ee2b1d23c9cd698c5bde69a755c77e3275db02965c64d258dd3e015581e8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', 1, '2026-12-29 16:03:04.695+00', 43, '1165', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"K+8cTqxs99K62NgOWG6wsA==","event":{"id":"01a2c28a-7977-7a16-8719-23efd7d28139","request":{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.695Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7977-7a16-8719-23efd7d28139","version":1,"type":"requested","at":"2026-12-29T16:03:04.695Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2ba70b8578f7838b0e96ef8a0ea72976f3ab8e0b8705b6c007f056dc2cdde82d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd38fc047a45fdef98bcf439227f34f23dcb8354df318dbce6d510c739958754e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', 2, '2026-12-29 16:03:04.708+00', 44, '1166', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NxYJdOGGtPJSg/MDnS7G4w==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2c28a-7977-7a16-8719-23efd7d28139","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.708Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b358968fce5a0f7f1bc66e62bcc7aefc821633985ab2a77d3c814e57df7f0d90"}', 'd38fc047a45fdef98bcf439227f34f23dcb8354df318dbce6d510c739958754e', 'baffa3271e86f2b2a8d552bce2ed19cb2501c7fbfb7c78ca8ec373e8bcb5db0c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', 3, '2026-12-29 16:03:04.708+00', 45, '1166', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"kAszw2R8BtVgUO6IhQbzMw==","event":{"stage":1}}', '{"approvalId":"01a2c28a-7977-7a16-8719-23efd7d28139","version":3,"type":"stage-opened","at":"2026-12-29T16:03:04.708Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"52d37c281f06a57a21ef81eabb6aba953b2914a498415c7c758b9762bf4d13d6"}', 'baffa3271e86f2b2a8d552bce2ed19cb2501c7fbfb7c78ca8ec373e8bcb5db0c', '4ce8d66ac4ec166193f716391ef68b4cde87de283409d35ccb3f3727cefe1ee9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 1, '2026-12-29 16:03:04.717+00', 46, '1167', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xTZ2GvGNd3pqcY+bpW9qHA==","event":{"id":"01a2c28a-798d-771d-a7ef-a65da403a3a4","request":{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.717Z","autoApproval":null}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":1,"type":"requested","at":"2026-12-29T16:03:04.717Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6b03d996b9b26850dd63a0c5e0ff484262860f2c2b0846c7939b62627374f790"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a9ecd6a1c5967c4b0c61715490f81545ba220fdd2b81da56da099382ea6e697e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 2, '2026-12-29 16:03:04.723+00', 47, '1168', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5X1DVxR3DPQD7JjOK8NjGg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.723Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3fdb3c3bd27603b6dfed8338e10eb351eca323bd45bfd0d968d99c949ae32d97"}', 'a9ecd6a1c5967c4b0c61715490f81545ba220fdd2b81da56da099382ea6e697e', 'ef4db2db01868ff8200880eda7cd7a12a873910cee7a38270f5e27e759aa9fce', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 3, '2026-12-29 16:03:04.723+00', 48, '1168', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"s8PctRGHow1JI7oC5bEipQ==","event":{"stage":1}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":3,"type":"stage-opened","at":"2026-12-29T16:03:04.723Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"8e4bcc2a9d8bd1550f48a65f493dbd7bd3ba22bcaf7885b62043b3d11302053b"}', 'ef4db2db01868ff8200880eda7cd7a12a873910cee7a38270f5e27e759aa9fce', '2677a004a3008b749308c8e19205a74f6e7c21e3adaa8d7740f0b4fbdc1cdb96', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 4, '2026-12-29 16:03:04.732+00', 49, '1169', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6v8vHRfFYp3RT6LSJ/UonA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[]}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":4,"type":"vote-cast","at":"2026-12-29T16:03:04.732Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"c793010e2a2ef89dfa85a2bcccf2f2e0e97582f8c6bf4d947b16fd1a6fe7bfe7"}', '2677a004a3008b749308c8e19205a74f6e7c21e3adaa8d7740f0b4fbdc1cdb96', '95762c992517bd8442677462620a18e88b80e0b06653c1174cc96873f4ca831a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 5, '2026-12-29 16:03:04.742+00', 50, '1170', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xx99jPvk2mRXMUGu/Inarg==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":5,"type":"vote-cast","at":"2026-12-29T16:03:04.742Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"415c00cbd8ac321f2928f2d9dee2957e704a3dc782fb7428627d4dfa032eddb8"}', '95762c992517bd8442677462620a18e88b80e0b06653c1174cc96873f4ca831a', '8b579fb20777acead9a08bcac2ea0050c874e65934294aa5e55248186314eac2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, '2026-12-29 16:03:04.742+00', 51, '1170', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"M4aGT34vUY9KVGXFoSjkmw==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-798d-771d-a7ef-a65da403a3a4","version":6,"type":"decided","at":"2026-12-29T16:03:04.742Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"5cfcd28127e25fb9b5b91cf1ec974aaabe6e592f9ae1b5f0efba2da2aa2c64ef"}', '8b579fb20777acead9a08bcac2ea0050c874e65934294aa5e55248186314eac2', 'b406c64418d6fb7f85df9066d4f23ccdf7e00d88a4af955ba14f9359565da6f6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79b0-714a-a6cc-51087be31e8a', 1, '2026-12-29 16:03:04.752+00', 52, '1171', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wrbfUrN8T3UDfjbuB6qTFQ==","event":{"id":"01a2c28a-79b0-714a-a6cc-51087be31e8a","request":{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-29T16:03:05.152Z","autoApproval":null}}', '{"approvalId":"01a2c28a-79b0-714a-a6cc-51087be31e8a","version":1,"type":"requested","at":"2026-12-29T16:03:04.752Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fec09a1774c99023dfcf5c9f81e24a19a5197b1bff5c43f11c5640c566a3f10d"}', '0000000000000000000000000000000000000000000000000000000000000000', '05b2b92b6f5a120ebcdb0690868b045d1b8f3e549d72c82759e69516c0f89905', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79ba-7dd5-aeda-16c5847c400c', 1, '2026-12-29 16:03:04.762+00', 53, '1172', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"C78+hNe6fThZPmt6M5sc0g==","event":{"id":"01a2c28a-79ba-7dd5-aeda-16c5847c400c","request":{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-29T16:03:05.162Z","autoApproval":null}}', '{"approvalId":"01a2c28a-79ba-7dd5-aeda-16c5847c400c","version":1,"type":"requested","at":"2026-12-29T16:03:04.762Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"aaa8f4bb69919297e64d315728997a10e47cd3fd234166c3b837de33e7d96423"}', '0000000000000000000000000000000000000000000000000000000000000000', '027f5d558cb9787a663a917cc6546429ed3221144e9c93d28c1f6402b8d196dc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', 1, '2026-12-29 16:03:04.777+00', 54, '1173', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"bPbq0drxPsOBif7UCCcy+A==","event":{"id":"01a2c28a-79c8-7ee5-9dc4-862503a51fde","request":{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-29T16:03:05.977Z","autoApproval":null}}', '{"approvalId":"01a2c28a-79c8-7ee5-9dc4-862503a51fde","version":1,"type":"requested","at":"2026-12-29T16:03:04.777Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6b69530acaab0f2f067c6aa67de8092ece5d67b4ed2f69c6454c4a2415e540e0"}', '0000000000000000000000000000000000000000000000000000000000000000', '52023cfeec55a23461a2ea72ab7cff1a12a06737c9d2e02714a1996a6e3dae5c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', 1, '2026-12-29 16:03:04.799+00', 55, '1175', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"cYy1LkLCvOxrvjJ4jO2xiQ==","event":{"id":"01a2c28a-79df-76f2-9ab7-55055c00ac31","request":{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.799Z","autoApproval":null}}', '{"approvalId":"01a2c28a-79df-76f2-9ab7-55055c00ac31","version":1,"type":"requested","at":"2026-12-29T16:03:04.799Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8f272722eebdbb302be1e5bb3195350b193a2868ffd5eb252a7b6131eb5d85b2"}', '0000000000000000000000000000000000000000000000000000000000000000', '2ff290c8b2b4f105bea76c335cf3bb060682c5ddbf5ad72fd5a7309c2d09ac61', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', 2, '2026-12-29 16:03:04.995+00', 71, '1195', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"YqKXVimY6QHnC48YO1n9ag==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70","version":2,"type":"decided","at":"2026-12-29T16:03:04.995Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"009cea6cc80980634aae0676c02240076cc7119469d370811522ea2df85e6bba"}', 'dd94eb4fe8f3af458a9206bdc6e014b7ca01cbad3fd7c3bd67ba757f78a67720', '4e7555d8c591d58e938ffe3f7705e7b4a5be195297cc893eae74aaca4776779b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 1, '2026-12-29 16:03:04.812+00', 56, '1177', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"I3g0yrbDftVIKIAEB/AF1w==","event":{"id":"01a2c28a-79ec-7056-a6f3-70127b9fc5fa","request":{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.812Z","autoApproval":null}}', '{"approvalId":"01a2c28a-79ec-7056-a6f3-70127b9fc5fa","version":1,"type":"requested","at":"2026-12-29T16:03:04.812Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bc714c042da86b178d72015c9039ec3fc01cf05a56f192069cd32d982603b7d8"}', '0000000000000000000000000000000000000000000000000000000000000000', 'be57773cc85f121c1e55739d9095e6a73e81bf6c8367857e37c25dc1b77b47c7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 2, '2026-12-29 16:03:04.824+00', 57, '1179', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"kt07bw/GiJrw6Sc1RbMQhQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-79ec-7056-a6f3-70127b9fc5fa","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.824Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"84cdf66178bc4d7901468fd822e2bdd2d7bbdc893eeb2d9eb2e0ee5b2e2dae67"}', 'be57773cc85f121c1e55739d9095e6a73e81bf6c8367857e37c25dc1b77b47c7', '2541a845c90c6bf5424515bebd48e5141eb6001808bcc45b28a49917ed99915c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 3, '2026-12-29 16:03:04.824+00', 58, '1179', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"aDuzZVDKyMNil4fQz7oKpA==","event":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-79ec-7056-a6f3-70127b9fc5fa","version":3,"type":"decided","at":"2026-12-29T16:03:04.824Z","verdict":null,"outcome":"rejected","cause":"unreachable","stage":null,"payloadHash":"29c2b08c71e8884ef2ce297ec3221853569696ebfae2ba36c7537924e97bc019"}', '2541a845c90c6bf5424515bebd48e5141eb6001808bcc45b28a49917ed99915c', '36b3f7cfe1cca073f9aed0e66e617ed5cde4c6104fcc078dfc9b6ab662cb88f6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', 1, '2026-12-29 16:03:04.833+00', 59, '1180', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"F2cJZrEYHZnDLDgnvK1BXQ==","event":{"id":"01a2c28a-7a01-7433-8d79-d25e34371e61","request":{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.833Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7a01-7433-8d79-d25e34371e61","version":1,"type":"requested","at":"2026-12-29T16:03:04.833Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1dfd03f288aa48c1ab79bf268853f3e00a8a3b6258115c37971f31c09a3fdd08"}', '0000000000000000000000000000000000000000000000000000000000000000', '093a61ad18256ab0b8c02bb2f913e6be2a45c48e4afa840ed40d006b567fc2aa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', 2, '2026-12-29 16:03:04.841+00', 60, '1181', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"vIwG4SNSHRp2KnMi1ktM6w==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7a01-7433-8d79-d25e34371e61","version":2,"type":"vote-cast","at":"2026-12-29T16:03:04.841Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"03643f66f72e4d3a7ae917af7878d0e50898cc91b1f5d11698633aa310c17e06"}', '093a61ad18256ab0b8c02bb2f913e6be2a45c48e4afa840ed40d006b567fc2aa', '337f88f3997b62ad788abf6c330e53cc1ce32603be5a33280b5422b5bb314696', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', 3, '2026-12-29 16:03:04.841+00', 61, '1181', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"A7xFVyYO/ReD/HpkSsM8nA==","event":{"level":1,"to":["group:security","user:dave"],"trigger":"unreachable","deadline":"2035-12-27T16:03:04.833Z"}}', '{"approvalId":"01a2c28a-7a01-7433-8d79-d25e34371e61","version":3,"type":"escalated","at":"2026-12-29T16:03:04.841Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a583a7c72f4bbdf1050822fcf7e4509f8d777b155e28f7106b49f453b88ff4c3"}', '337f88f3997b62ad788abf6c330e53cc1ce32603be5a33280b5422b5bb314696', '80ee8093fff85509cbd73857c77a786fa002f689175d30b1476cf6d49c64448b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a16-749f-8a83-6032bc4b97f3', 1, '2026-12-29 16:03:04.854+00', 62, '1182', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"2jPXGFm36qUUezIvmB5d5Q==","event":{"id":"01a2c28a-7a16-749f-8a83-6032bc4b97f3","request":{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.854Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7a16-749f-8a83-6032bc4b97f3","version":1,"type":"requested","at":"2026-12-29T16:03:04.854Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"77887441c5b5988bec2db9f013e1eb8d9b98fa59b3d58533565505b8c9d16243"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c3473a1f23c2fe31d28f293f0656d08e4c1c1cd68551c9081ab0affcc7602944', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a16-749f-8a83-6032bc4b97f3', 2, '2026-12-29 16:03:04.866+00', 63, '1183', 'decided', '{"type":"decided","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EuUguLeRQo9cKn3LCzZs4g==","event":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null}}', '{"approvalId":"01a2c28a-7a16-749f-8a83-6032bc4b97f3","version":2,"type":"decided","at":"2026-12-29T16:03:04.866Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"a94c16b9480439f37ec03a3787ef15d8395818cfde62bed2b6887e3d2955f49e"}', 'c3473a1f23c2fe31d28f293f0656d08e4c1c1cd68551c9081ab0affcc7602944', 'a37644e9e391a636ae3db79ea03cdbe0175410b3a0d5ee7e4367f28eadd65be1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 1, '2026-12-29 16:03:04.877+00', 64, '1184', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"ZFj2i0K8p/SBor5WH3LB/g==","event":{"id":"01a2c28a-7a2d-7448-bd08-4e0b0e0db92c","request":{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.877Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7a2d-7448-bd08-4e0b0e0db92c","version":1,"type":"requested","at":"2026-12-29T16:03:04.877Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7545abb20ee5618f650be106708581acbdb3af6e2cb2762f821c3258873f66c1"}', '0000000000000000000000000000000000000000000000000000000000000000', '990ec9de6253703464e2ad525d9e3ee85f57d04077180e911930546126126d66', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 2, '2026-12-29 16:03:04.89+00', 65, '1185', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"dTZZNT3S5BLd3EeVPtruHg==","event":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null}}', '{"approvalId":"01a2c28a-7a2d-7448-bd08-4e0b0e0db92c","version":2,"type":"decided","at":"2026-12-29T16:03:04.890Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"d0d49d5376039077d0ce4e71f5f28374d230bb5c61becef041de1eee8be9f7b6"}', '990ec9de6253703464e2ad525d9e3ee85f57d04077180e911930546126126d66', '37089eb929d56db5788932c17ec870e74641cb81ac887b64e0116cea9d140294', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a42-703a-869c-5b358c37ef4b', 1, '2026-12-29 16:03:04.898+00', 66, '1186', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"IUZR1qNgd1CCOOXXFUz3eg==","event":{"id":"01a2c28a-7a42-703a-869c-5b358c37ef4b","request":{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.898Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7a42-703a-869c-5b358c37ef4b","version":1,"type":"requested","at":"2026-12-29T16:03:04.898Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"92ac5233a72efcc6f0947fe9b88cb4d3ff3c8b3a902251b92962ab63d40b2707"}', '0000000000000000000000000000000000000000000000000000000000000000', '6773185a240e4c61f16b3e4eebfa2dbf4a9908b8130440a878fd6909232ff239', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a42-703a-869c-5b358c37ef4b', 2, '2026-12-29 16:03:04.919+00', 67, '1187', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"YpjG8XMUV4tKnaI0YLiYgg==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"call":{}}}', '{"approvalId":"01a2c28a-7a42-703a-869c-5b358c37ef4b","version":2,"type":"decided","at":"2026-12-29T16:03:04.919Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"1c3064b5af61af8c8466db43f34bdceea4d5257fce1d985657f20b689f27a029"}', '6773185a240e4c61f16b3e4eebfa2dbf4a9908b8130440a878fd6909232ff239', '5a3f56fb9adedec4571a6770debb62c6f486cb78589d145cdfe92968ee9632c5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a75-721d-a3ba-569d5572c593', 1, '2026-12-29 16:03:04.949+00', 68, '1189', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"lb/XPXhHqR2TkVPkB6u7sA==","event":{"id":"01a2c28a-7a75-721d-a3ba-569d5572c593","request":{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.949Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7a75-721d-a3ba-569d5572c593","version":1,"type":"requested","at":"2026-12-29T16:03:04.949Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"093fd8c1db633ad4256a42011c78bc438c0f5eb71ca5aab709fc557c9ccb1c9e"}', '0000000000000000000000000000000000000000000000000000000000000000', '15d1d9102ca23bc63fbb23f71734fb8fb01868477308cb0f5f00c25197adb03a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7a75-721d-a3ba-569d5572c593', 2, '2026-12-29 16:03:04.966+00', 69, '1191', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"s51KjWXMDiw3t/KEh6idQg==","event":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"call":{}}}', '{"approvalId":"01a2c28a-7a75-721d-a3ba-569d5572c593","version":2,"type":"decided","at":"2026-12-29T16:03:04.966Z","verdict":null,"outcome":"rejected","cause":"override","stage":null,"payloadHash":"7d4ee5f4bac0add539edd55c0898025bd7d4a3e9cec8660618499c8dc7c9450f"}', '15d1d9102ca23bc63fbb23f71734fb8fb01868477308cb0f5f00c25197adb03a', 'a0f8d1f1d53a798610845da8682e51c33a768f7946aea2b91cdcbcec6e062a67', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', 1, '2026-12-29 16:03:04.995+00', 70, '1195', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"v/A0pNmbNNeHb1Pmpv4Ong==","event":{"id":"01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70","request":{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:04.995Z","autoApproval":{"held":true,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"staging","held":true},{"path":"/costUsd","op":"ge","value":100,"actual":99.5,"held":false}]}}}', '{"approvalId":"01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70","version":1,"type":"requested","at":"2026-12-29T16:03:04.995Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ba1ac43de6b6582cb9f0618f60a2d2a62d07090150dfe2df0300cc47cd1fa446"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dd94eb4fe8f3af458a9206bdc6e014b7ca01cbad3fd7c3bd67ba757f78a67720', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7aae-74e6-b26a-5fdbd99e7371', 1, '2026-12-29 16:03:05.006+00', 72, '1196', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"lL5wF13liIAnMkLbSewjsQ==","event":{"id":"01a2c28a-7aae-74e6-b26a-5fdbd99e7371","request":{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.006Z","autoApproval":{"held":false,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"production","held":false},{"path":"/costUsd","op":"ge","value":100,"actual":1,"held":false}]}}}', '{"approvalId":"01a2c28a-7aae-74e6-b26a-5fdbd99e7371","version":1,"type":"requested","at":"2026-12-29T16:03:05.006Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"961a4f84dd718242829191fdb40454454939803289e3893964c737d5c9bec33a"}', '0000000000000000000000000000000000000000000000000000000000000000', '8707262e26ec16eea36f82040a6b879ef60ae70bf7a0b3d9ffa499def5df8fa9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', 1, '2026-12-29 16:03:05.013+00', 73, '1197', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"f3gpIGMBUJEWL50XFGxBAA==","event":{"id":"01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2","request":{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.013Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2","version":1,"type":"requested","at":"2026-12-29T16:03:05.013Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4a92dfe0eb1c39bdcac4dd5043a1ee6c32b0a7d26ccc866cb948442655670d1a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'bc5db17ec565b6693c63a56d233c4ee148231b6f7f8914b256c1dcff55e5905c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', 2, '2026-12-29 16:03:05.02+00', 74, '1198', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8aXX9+CEjs8yZn4AzzlM9A==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.020Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"ac83383af8f584000dc1157cb93e5d047e0b88e92f8f14da818995652557348d"}', 'bc5db17ec565b6693c63a56d233c4ee148231b6f7f8914b256c1dcff55e5905c', '982cb5dcb464a62512cc9851879bceb66adb27d8d160ae6a9f7abc9d5d3360f9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', 3, '2026-12-29 16:03:05.02+00', 75, '1198', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"aJM9rhwxqny9MaQH5Es46g==","event":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2","version":3,"type":"decided","at":"2026-12-29T16:03:05.020Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"5081718ee2b48009267eb7f7490754eb06ef31f3f4bc460b7cd5b864245a2c13"}', '982cb5dcb464a62512cc9851879bceb66adb27d8d160ae6a9f7abc9d5d3360f9', 'ee84bc459009b1ff7127083316b1e1525120ba7f37614c6333e642288b32c23c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', 1, '2026-12-29 16:03:05.027+00', 76, '1199', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4Cs/G7ksSzgyoT5DTY4Wlg==","event":{"id":"01a2c28a-7ac2-7825-99a3-8158bd32191c","request":{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.027Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7ac2-7825-99a3-8158bd32191c","version":1,"type":"requested","at":"2026-12-29T16:03:05.027Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"72c2cd4dda58dbe2822b36474e1fc559a51260f96dcc1efcf3749e3318faafa3"}', '0000000000000000000000000000000000000000000000000000000000000000', 'aabc40095490c5c08bb55c9379e464aae7dfbae6eee6e12148ce17e75ba3f7cd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', 2, '2026-12-29 16:03:05.036+00', 77, '1200', 'reminded', '{"type":"reminded","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"zF9WyjvrUs6OyCuDBxLDjA==","event":{"to":["user:bob@example.com"],"marks":0,"scheduled":false}}', '{"approvalId":"01a2c28a-7ac2-7825-99a3-8158bd32191c","version":2,"type":"reminded","at":"2026-12-29T16:03:05.036Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4dac3b11cc22029e6c0ea9693ae2b887d91d4d3b3d4c6d6ca7d12b6b080e94b3"}', 'aabc40095490c5c08bb55c9379e464aae7dfbae6eee6e12148ce17e75ba3f7cd', 'e7b74d6f806ad879f3ddba0cde889bc5a7095e596529523f4ec6fd15fa4397de', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', 1, '2026-12-29 16:03:05.047+00', 78, '1201', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CDXw02pnkZxiEzN+f0bAeQ==","event":{"id":"01a2c28a-7ad7-7d43-b65f-f6da0967925f","request":{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.047Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7ad7-7d43-b65f-f6da0967925f","version":1,"type":"requested","at":"2026-12-29T16:03:05.047Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b9bd6ea37767ba152834b4a62f6f03268bbd7a1a2448eec15cfb69f78dabe531"}', '0000000000000000000000000000000000000000000000000000000000000000', '8e0d0fd4f6bacbace4d3a2a7aeae504f23edf35887869ab107507b4d18149b3a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', 2, '2026-12-29 16:03:05.047+00', 79, '1201', 'delegated', '{"type":"delegated","actor":"user:away@example.com","channel":"api","address":null,"key":null,"salt":"Pj+RBqk2AOBSEECVqIiiPw==","event":{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"automatic":true}}', '{"approvalId":"01a2c28a-7ad7-7d43-b65f-f6da0967925f","version":2,"type":"delegated","at":"2026-12-29T16:03:05.047Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"62b22d1d222c2138b068631d1f00841b06bab5c7261b79075cdc237fda70388d"}', '8e0d0fd4f6bacbace4d3a2a7aeae504f23edf35887869ab107507b4d18149b3a', '41f96d9d4bfe4259446b956bae351d73b70885ae56f9aa9af604308b6024dad1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', 1, '2026-12-29 16:03:05.06+00', 80, '1202', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"pOunc6/e78x5pT8gSra10w==","event":{"id":"01a2c28a-7ae4-7044-b406-bd92696a1ef7","request":{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.060Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7ae4-7044-b406-bd92696a1ef7","version":1,"type":"requested","at":"2026-12-29T16:03:05.060Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d0a2612ceb4db07c26e8ba6100a6456f16dc73d2ba3bfd816fb6dc17a9004669"}', '0000000000000000000000000000000000000000000000000000000000000000', '1ac75304ab6e8137dcd70e0313d3c90feb99aa62e423e9a493ca26ac041f856a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', 2, '2026-12-29 16:03:05.068+00', 81, '1203', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Kyym/t31Kk8wtNzihW+ATA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2c28a-7ae4-7044-b406-bd92696a1ef7","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.068Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"567711299bce27fb5279eba9cef7819b1a538ef30fac31e2ee0b8eaac4c1e591"}', '1ac75304ab6e8137dcd70e0313d3c90feb99aa62e423e9a493ca26ac041f856a', '54284423649d0baeff3d8a32c2a31b0f78192f4cd405c3111d0c86785033b5d0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', 3, '2026-12-29 16:03:05.076+00', 82, '1204', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HbxMDn+XtIyFiWxl7OhEhA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2c28a-7ae4-7044-b406-bd92696a1ef7","version":3,"type":"vote-cast","at":"2026-12-29T16:03:05.076Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c9d166d449a1bd6f1b6820cf58b0e45ef9deebc61afc0acda926c0fc89bbd848"}', '54284423649d0baeff3d8a32c2a31b0f78192f4cd405c3111d0c86785033b5d0', '7c92673919da3162d1db4280d2db9ef38292c74abd8ada8ea3cbc037b2211725', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, '2026-12-29 16:03:05.076+00', 83, '1204', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"OCg8DnEKgOZmtq0wEpcw6w==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7ae4-7044-b406-bd92696a1ef7","version":4,"type":"decided","at":"2026-12-29T16:03:05.076Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7b23cb25bbf3c3e080a151701efde57f1787faa984d47375615fe9269511bf34"}', '7c92673919da3162d1db4280d2db9ef38292c74abd8ada8ea3cbc037b2211725', 'a509d5035511360a2bf0cd1b34a8c4e8e55799e3003dcc055052ec135e6f0b0d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', 1, '2026-12-29 16:03:05.086+00', 84, '1205', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"oZXMM6ftBOz5uhNqVkuoBQ==","event":{"id":"01a2c28a-7afe-77b6-8d64-bb94223dcef3","request":{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"},"deadline":"2035-12-27T16:03:05.086Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7afe-77b6-8d64-bb94223dcef3","version":1,"type":"requested","at":"2026-12-29T16:03:05.086Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fc0313689b5a4d8d308aaaa0da1b8b5c3e69d54ed084bf2f5c76693d75441e7c"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ead24569614780d710a44b2ce1565f61f3d9fa28e9cdbf0034596b98582d96e8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', 2, '2026-12-29 16:03:05.093+00', 85, '1206', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"K90wGCsk+XK8jJO5/dLDmA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7afe-77b6-8d64-bb94223dcef3","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.093Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"9121ea8cfc8370585b7277353bfc7b46af1c0af76e7f60ef62f706c96c5791e2"}', 'ead24569614780d710a44b2ce1565f61f3d9fa28e9cdbf0034596b98582d96e8', '7d789a0b56971f58e41133afc8636ee10123575bef999130793d5ef6fab743ce', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', 3, '2026-12-29 16:03:05.093+00', 86, '1206', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"i2qiVLvehre01WwgNwVI0g==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7afe-77b6-8d64-bb94223dcef3","version":3,"type":"decided","at":"2026-12-29T16:03:05.093Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"2b928cbee923b9a19023732501b4e13adddc98ef901406a0b57d1b2b306b658e"}', '7d789a0b56971f58e41133afc8636ee10123575bef999130793d5ef6fab743ce', '6931c3b47c30867914091bc55e04270e9820b021501d691a62ff1640d78a12d9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', 2, '2026-12-29 16:03:05.267+00', 96, '1216', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"TiqbTPBZzTHN0smUooN7dA==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2035-12-27T16:03:04.799Z"}}', '{"approvalId":"01a2c28a-79df-76f2-9ab7-55055c00ac31","version":2,"type":"escalated","at":"2026-12-29T16:03:05.267Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b44d3f83832879a3f6120d29daee0009cbc28a6b4a47e659b30d2d098368c63c"}', '2ff290c8b2b4f105bea76c335cf3bb060682c5ddbf5ad72fd5a7309c2d09ac61', '9ebdde365b639fcdd13ec47481eb1070961220f88ec29c65bad092fbd465b01f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 1, '2026-12-29 16:03:05.102+00', 87, '1207', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"IzGujbVfVZPaCQgwTDWflg==","event":{"id":"01a2c28a-7b0d-7b8a-81a2-d8a100652fc6","request":{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"},"deadline":"2035-12-27T16:03:05.102Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7b0d-7b8a-81a2-d8a100652fc6","version":1,"type":"requested","at":"2026-12-29T16:03:05.102Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a87be9c4abf5b8fdeb47def5b433ac74d23039c00e9a91e6d89f6e5d498eaa1b"}', '0000000000000000000000000000000000000000000000000000000000000000', '80ce7f9a753f8d14ed0c63c3b7db04e63ac19c49ca52b5d741754cd80a20c4ae', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 2, '2026-12-29 16:03:05.111+00', 88, '1209', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"cTZujK6uBUpyuSJUfLNfnw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7b0d-7b8a-81a2-d8a100652fc6","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.111Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"a30731396b8b99a8c16a17cfd9a1127aa20af5a2ab418601e84d09c0ee41dec2"}', '80ce7f9a753f8d14ed0c63c3b7db04e63ac19c49ca52b5d741754cd80a20c4ae', 'b2f70e25b5f3a6d8916ccbcc77e4cb957d66950e5c969ae65aef9eb7d787ecec', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 3, '2026-12-29 16:03:05.111+00', 89, '1209', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"zAztDUFxPF1jWclyemnZQg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7b0d-7b8a-81a2-d8a100652fc6","version":3,"type":"decided","at":"2026-12-29T16:03:05.111Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"c0e296343f59eed324f3af2a5c29484a7ff1dfe6ee4e397036942c94b538a06e"}', 'b2f70e25b5f3a6d8916ccbcc77e4cb957d66950e5c969ae65aef9eb7d787ecec', 'c0000daf962ddcc8fb5113b9fd0419a6f64c0897ab1192737467a6324e7d324d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 1, '2026-12-29 16:03:05.147+00', 90, '1210', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"pcoIGU+HRS7l3IVESbopmw==","event":{"id":"01a2c28a-7b1e-7ecd-9a32-36217d4e4f55","request":{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"},"deadline":"2035-12-27T16:03:05.147Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7b1e-7ecd-9a32-36217d4e4f55","version":1,"type":"requested","at":"2026-12-29T16:03:05.147Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c7e7210c3d326eacd27aa4a8a44ac2a8e169ebcd4420667af2e8c237923d8c51"}', '0000000000000000000000000000000000000000000000000000000000000000', '2457e938377c40491c0a97aaf21b9b66a266a67dfe071376c3b0aaa2c3c65538', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 2, '2026-12-29 16:03:05.16+00', 91, '1213', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"AelLF9hzHR54mCijw+ikZA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7b1e-7ecd-9a32-36217d4e4f55","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.160Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5f1108d84be40474d25e01714806f125019487d3b0d59179f5985dcad07c4c80"}', '2457e938377c40491c0a97aaf21b9b66a266a67dfe071376c3b0aaa2c3c65538', '79ba9a41b8d9f8063f795d297036fbf9f8ac115b44ad86cf42e5e8b2375e6da6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 3, '2026-12-29 16:03:05.16+00', 92, '1213', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jU1EIFIj55vJohSHYC7DGw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7b1e-7ecd-9a32-36217d4e4f55","version":3,"type":"decided","at":"2026-12-29T16:03:05.160Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"3689d3072e6edd9f3660df029779a2732e2636c96cdaedbffbbe25220f9bb449"}', '79ba9a41b8d9f8063f795d297036fbf9f8ac115b44ad86cf42e5e8b2375e6da6', 'ee9225779101360699439be762dec77b37883197e239dfff6ed99689efa94397', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79b0-714a-a6cc-51087be31e8a', 2, '2026-12-29 16:03:05.264+00', 93, '1216', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"gI5oZf+70/2eHN7m7bU4qg==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-79b0-714a-a6cc-51087be31e8a","version":2,"type":"decided","at":"2026-12-29T16:03:05.264Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"1f85032243dc363d4a7c3d2149689e9e7ecb0bb8e58417fb700cfdeed5e97bc1"}', '05b2b92b6f5a120ebcdb0690868b045d1b8f3e549d72c82759e69516c0f89905', 'dff4029e84172e94e9516c39b27912b4199556cf8021e6947a4fd99bdff7930d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79ba-7dd5-aeda-16c5847c400c', 2, '2026-12-29 16:03:05.265+00', 94, '1216', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"tcHikF8B4C2PKd7ATD9D6A==","event":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-79ba-7dd5-aeda-16c5847c400c","version":2,"type":"decided","at":"2026-12-29T16:03:05.265Z","verdict":null,"outcome":"approved","cause":"timeout","stage":null,"payloadHash":"289aa49b05e3742f777a31ba0a22ae60acfd3e357d46b2898ffccc58dc4cf9aa"}', '027f5d558cb9787a663a917cc6546429ed3221144e9c93d28c1f6402b8d196dc', '0e56b320a87a1421b2e13ebd2d52aa7e5284c06526e596106282681e96a802c7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', 2, '2026-12-29 16:03:05.265+00', 95, '1216', 'reminded', '{"type":"reminded","actor":null,"channel":null,"address":null,"key":null,"salt":"DFTd1s0/uhSgzhpJMcBy1A==","event":{"to":["user:bob@example.com"],"marks":1,"scheduled":true}}', '{"approvalId":"01a2c28a-79c8-7ee5-9dc4-862503a51fde","version":2,"type":"reminded","at":"2026-12-29T16:03:05.265Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"72e0932f4004ca6eab234b4c84b8a6259b14d133297f4b6c15e498352990793f"}', '52023cfeec55a23461a2ea72ab7cff1a12a06737c9d2e02714a1996a6e3dae5c', '910684ecb6402873d72035f575a110e2f603785d4dd1c994c3d3c866672def76', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 1, '2026-12-29 16:03:05.358+00', 97, '1221', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},"salt":"u2SQ/KaZze5/BbqqGPeAew==","event":{"id":"01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0","request":{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.358Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0","version":1,"type":"requested","at":"2026-12-29T16:03:05.358Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cef83344291aadd2bba8f1404eb2a2e31cc962a4520f69b866e9480cd3949d1d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a7f5c14056626468b4bedc79fe5f1f294fdf6994ea31b86c12058a7dd1b16f90', '1055fe0d88e57e99a8f51bc3d599b200');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 2, '2026-12-29 16:03:05.406+00', 98, '1224', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},"salt":"kX8fv99nn2PfYIr6TyZ2zw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.406Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b33c9c70191e44d56580168e1036e2149f869eee1b07c5a7656672e4eed8f012"}', 'a7f5c14056626468b4bedc79fe5f1f294fdf6994ea31b86c12058a7dd1b16f90', '0a1836a0929675db8762aa4299d363579c889cb3a461be2f4af20e2130a8ca01', 'b7b453fe9cac342e11ca88e2fb6218b6');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 3, '2026-12-29 16:03:05.42+00', 99, '1226', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"},"salt":"KKXUvoqfTY/9BwbhI9mr5Q==","event":{"by":"user:ann@example.com","text":"Once"}}', '{"approvalId":"01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0","version":3,"type":"commented","at":"2026-12-29T16:03:05.420Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f7bc819897b944d0d493e29d40b9de968c6febb67345ddbb61101a7f58a46de8"}', '0a1836a0929675db8762aa4299d363579c889cb3a461be2f4af20e2130a8ca01', '4c17f08cbda6ae9bc9ce054244a8c35158d2c3980cbdec7148d096a8345e41c2', '833805e502a2a044790deeb52120932b');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 4, '2026-12-29 16:03:05.473+00', 103, '1231', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"MFUwREDIj+xCTKxfH4bdLg==","event":{"versions":[1,2,3],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2c28a-7c5e-7402-b2c9-c5d29ab966fa","version":4,"type":"erased","at":"2026-12-29T16:03:05.473Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5995f19576590f94b4bdf5231faa56521ec5244eb313313a83252d5292101a75"}', '3366378e7aff9b1cbe494dbcfb3b9d8d14fa99e0c8c4eb1c7cc4d527c508eb0f', 'fe43426e6c84103ce2d2f13b8e188d1555107abd7ddb4014c1fddb7f9ebfd123', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 1, '2026-12-29 16:03:05.438+00', 100, '1229', 'requested', NULL, '{"approvalId":"01a2c28a-7c5e-7402-b2c9-c5d29ab966fa","version":1,"type":"requested","at":"2026-12-29T16:03:05.438Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"792c92aea6628a23cd984cc1cd97689434144367e663297467f4e72a9c9201da"}', '0000000000000000000000000000000000000000000000000000000000000000', '86d9ec869ef7e73fc9ecb59804afa1cd4c2651145edd2c23752ed66ee53487ce', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 2, '2026-12-29 16:03:05.448+00', 101, '1230', 'vote-cast', NULL, '{"approvalId":"01a2c28a-7c5e-7402-b2c9-c5d29ab966fa","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.448Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"9f02bd46698149e82ed1415c7c6000445b0e0efb8bbb879963879c2bf8f90d1f"}', '86d9ec869ef7e73fc9ecb59804afa1cd4c2651145edd2c23752ed66ee53487ce', '7e553d0d4942f4f975026f4b7108715aaaf689c3eb6c781a1c74d2fe2f3bed7e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 1, '2026-12-29 16:03:05.559+00', 104, '1237', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"BKGINC1Q9/5FD7K/3jNauA==","event":{"id":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","request":{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.559Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","version":1,"type":"requested","at":"2026-12-29T16:03:05.559Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f3e735d141e1f361ec8a5752b46afb46cec1290efd7c6461bd3dbc681fee650e"}', '0000000000000000000000000000000000000000000000000000000000000000', '459bdd3c7fb355a5e7c9583390b405af22ffce0223ecee16611b9f05f0f6bfa0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 2, '2026-12-29 16:03:05.598+00', 105, '1238', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TqZlTQqOxqrvJYoz+jQopQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.598Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c456280b5bf78393c4dbdb08c28eb8202bc6d5511bd3b2488749b5ce37672173"}', '459bdd3c7fb355a5e7c9583390b405af22ffce0223ecee16611b9f05f0f6bfa0', 'dc310df64037561b37d09566d5c0dd99a7ba0e0e09d7831225580cb22b084a91', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 3, '2026-12-29 16:03:05.598+00', 106, '1238', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"55kH7DxDA/2h2vyQouf07A==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","version":3,"type":"decided","at":"2026-12-29T16:03:05.598Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0223574571e6bba9742eb7f9d44e501c2c15b746d2582132784914721da41a55"}', 'dc310df64037561b37d09566d5c0dd99a7ba0e0e09d7831225580cb22b084a91', '22712bf5ee3ab56c85d47aa9e4c99aa0e1369d2c5e57ab75e5470f498d31c67b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 4, '2026-12-29 16:03:05.675+00', 107, '1240', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"5X30T2Ol7l/25l4cew0DiA==","event":{"by":"01a2c28a-7d17-7011-ae7b-f3c374ed2308"}}', '{"approvalId":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","version":4,"type":"allowance-used","at":"2026-12-29T16:03:05.675Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2f7e88e11e13763ec1256e2a7fc2dae401895bbb7c1f088357148ca01594f730"}', '22712bf5ee3ab56c85d47aa9e4c99aa0e1369d2c5e57ab75e5470f498d31c67b', '6fb417c557accbecacce1380ba30183db9e88c780eb6a8558712b6d5a675df24', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7d17-7011-ae7b-f3c374ed2308', 1, '2026-12-29 16:03:05.694+00', 108, '1242', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"lCTbaQsCdfpd00hLaPtyYw==","event":{"id":"01a2c28a-7d17-7011-ae7b-f3c374ed2308","request":{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.694Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7d17-7011-ae7b-f3c374ed2308","version":1,"type":"requested","at":"2026-12-29T16:03:05.694Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bb3273fefd8895d6fd4f7dd1c0f3aee707a1647605c0e93b5632dca1374dd276"}', '0000000000000000000000000000000000000000000000000000000000000000', '57dd920cac969adcad7a6f72ff3a04d3f278b42fb07d5e1af774dd0536a7c924', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7d17-7011-ae7b-f3c374ed2308', 2, '2026-12-29 16:03:05.694+00', 109, '1242', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"1Fj/9ufYR6T015NiN48eJw==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc"}}', '{"approvalId":"01a2c28a-7d17-7011-ae7b-f3c374ed2308","version":2,"type":"decided","at":"2026-12-29T16:03:05.694Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"de862310522574da7da3c469c55558cda9107fecf9a25a45abaac11267564953"}', '57dd920cac969adcad7a6f72ff3a04d3f278b42fb07d5e1af774dd0536a7c924', '60c8eb21729359ca675b4d92c46a4b142c020e2a34a56874e4ab93e1d7b67e12', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 5, '2026-12-29 16:03:05.722+00', 110, '1244', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"vl2r0IHuKwMsZFbC0/MnHg==","event":{"by":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb"}}', '{"approvalId":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc","version":5,"type":"allowance-used","at":"2026-12-29T16:03:05.722Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"64c15bcf5a6ad84fc2a5219e28ffda82c0c474a0af246c6c20679bd98ba8888c"}', '6fb417c557accbecacce1380ba30183db9e88c780eb6a8558712b6d5a675df24', 'fca62022bb73555ec7b95458e4c8de4d0f1d0e47a5c2676eaf234a43ea5189da', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 6, '2026-12-29 16:03:05.806+00', 119, '1251', 'commented', '{"type":"commented","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"QgmM1hSUWztXk/VQ2RfI1Q==","event":{"by":"user:agent","text":"After the revocation"}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":6,"type":"commented","at":"2026-12-29T16:03:05.806Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d7d41bfd3a203e36b0b21ca39af93b02ddc64d3020bd7f255189c533aaaf35d8"}', '31f97f3c92aba04b2ee6c4bd0d8be891466ffce640af60fda04d088cb989ca33', '60e8ef72445ea0cf339d14478b17de6a2493f51680419f9feacef5bf315b2c09', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 1, '2026-12-29 16:03:05.727+00', 111, '1245', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"R4AR/KtMrnpojlBdQS3oOQ==","event":{"id":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb","request":{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.727Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb","version":1,"type":"requested","at":"2026-12-29T16:03:05.727Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a83e02bd34b73ba8e88d9773ed1155c00d8611902ac0a04e9b32d43ffb907040"}', '0000000000000000000000000000000000000000000000000000000000000000', '92d7af0480701767347a810392f9e1e9874bee65595b8b86128df105b7cbf575', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 2, '2026-12-29 16:03:05.727+00', 112, '1245', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"0iamYDrb80lCYU6Uel+Jkg==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc"}}', '{"approvalId":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb","version":2,"type":"decided","at":"2026-12-29T16:03:05.727Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"e49e1b79b8980d3c850ac6251001183f94bca393fe5edfde1358938c473130b1"}', '92d7af0480701767347a810392f9e1e9874bee65595b8b86128df105b7cbf575', '079a9b9a7ec675468282963a93bc83e3bbe2d89d58472fe4a232a16eae2c4aa6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 3, '2026-12-29 16:03:05.753+00', 113, '1246', 'revoked', '{"type":"revoked","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"PO1Cgadjt8E0aKIP9VK5Sw==","event":{"by":"user:agent","reason":"Wrong file"}}', '{"approvalId":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb","version":3,"type":"revoked","at":"2026-12-29T16:03:05.753Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1cffef6c7f1b4f1fc0ecb4309ef63460b47d4c606b57da2fd70467a45551a2b2"}', '079a9b9a7ec675468282963a93bc83e3bbe2d89d58472fe4a232a16eae2c4aa6', 'f168eb0f36b2e90468e96e8a4bfe08aad674b95f12fee77e6e9956ce902a4e59', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 1, '2026-12-29 16:03:05.767+00', 114, '1247', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"Pwzicl0yHVWEumunxQNjbQ==","event":{"id":"01a2c28a-7da6-752d-a634-9f4f9382dadc","request":{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.767Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":1,"type":"requested","at":"2026-12-29T16:03:05.767Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e5556ea4f85da8b61bfaf75c410797cd785e0b17fee5c77157350167d3abd311"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cca9331ddf6f709d1dca18e8aff087dc337ace0f10bafeb411a9fcd73a8d9117', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 2, '2026-12-29 16:03:05.774+00', 115, '1248', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"aQ5IKuV0bKbBxNg2JDlgUA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.774Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b939435554006b61a66ff6b5e2a741431cdf1422835d00148cbb043fa91bc797"}', 'cca9331ddf6f709d1dca18e8aff087dc337ace0f10bafeb411a9fcd73a8d9117', 'e4c3d3c7511415f369cd872497b7517e3d0994cfd91d277e6f8ea56df4285f2d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 3, '2026-12-29 16:03:05.774+00', 116, '1248', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"/u175mbrZC2ZKg3LcVXHbw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":3,"type":"decided","at":"2026-12-29T16:03:05.774Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"3416e9d6537fbd7308ca604023364c1e475e0238a3e6b49b996a07e23d05ebc5"}', 'e4c3d3c7511415f369cd872497b7517e3d0994cfd91d277e6f8ea56df4285f2d', '6acb35c2108ba4e74cd097fdb31a5ced00750fca561c1dd1b9fa4e124644a057', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 4, '2026-12-29 16:03:05.793+00', 117, '1250', 'allowance-ended', '{"type":"allowance-ended","actor":null,"channel":null,"address":null,"key":null,"salt":"nMCi7dvilZxzQqFZYhWkjQ==","event":{"reason":"revocation"}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":4,"type":"allowance-ended","at":"2026-12-29T16:03:05.793Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bf14134a82228c55500f863028b7bef101c371ac33f1752f1f0ad2cd8608db90"}', '6acb35c2108ba4e74cd097fdb31a5ced00750fca561c1dd1b9fa4e124644a057', 'bcb65c8891e01675d8d2e240a0ae9d62f763709518a6620f3f2afd2a4fb80f49', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 5, '2026-12-29 16:03:05.793+00', 118, '1250', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"In66MefOAFq2KV3Npm8sCg==","event":{"by":"user:bob@example.com","reason":"Too broad"}}', '{"approvalId":"01a2c28a-7da6-752d-a634-9f4f9382dadc","version":5,"type":"revoked","at":"2026-12-29T16:03:05.793Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"747ad78fc6068a00f9fc3416ae4530a3b68609c2f75d0f6c4f3045c2a8b48209"}', 'bcb65c8891e01675d8d2e240a0ae9d62f763709518a6620f3f2afd2a4fb80f49', '31f97f3c92aba04b2ee6c4bd0d8be891466ffce640af60fda04d088cb989ca33', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', 1, '2026-12-29 16:03:05.813+00', 120, '1252', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"x5L44qmaP7mIDVJro1NI2w==","event":{"id":"01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd","request":{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.813Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd","version":1,"type":"requested","at":"2026-12-29T16:03:05.813Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"76a0fcd09a000c79b8ebde187cfa228e5d86bece35db434e3c34811adf5bd009"}', '0000000000000000000000000000000000000000000000000000000000000000', '5a90e4a0a6aab80020171a5e883cc9b40b30bb9588a68ad56a97ad7fe4fd65d9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', 2, '2026-12-29 16:03:05.813+00', 121, '1252', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"nmLMdfhRBCbYMb4K0L3J2A==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null}}', '{"approvalId":"01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd","version":2,"type":"decided","at":"2026-12-29T16:03:05.813Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"3ca677205823f3b3280fb2a7eeff03d7692b10c15756c6c690a4a179c26f3f80"}', '5a90e4a0a6aab80020171a5e883cc9b40b30bb9588a68ad56a97ad7fe4fd65d9', '94abacdecb1c266304bbac88e3d11ea17ec7007c601b4ee6e97a0091e97d43da', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', 1, '2026-12-29 16:03:05.822+00', 122, '1253', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"M3DXaiZ5IJZdXV/T1MZ9bQ==","event":{"id":"01a2c28a-7dde-7109-935b-b763814b7259","request":{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.822Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7dde-7109-935b-b763814b7259","version":1,"type":"requested","at":"2026-12-29T16:03:05.822Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c6b2686b51559387ac5e9b8af21a251db6cdedd36752787a0989428773af9df6"}', '0000000000000000000000000000000000000000000000000000000000000000', '40a64a6f770a138ac9121ed1f0aef1e0cbf9ba3b00401e180709b380d25fdc61', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', 2, '2026-12-29 16:03:05.828+00', 123, '1254', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JgyVIRLdfgiEkaDHUA2Ydw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7dde-7109-935b-b763814b7259","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.828Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d02e99ec66027edf938912e9bd9f8b9d0b89b2da949b52aaedaacf10cf7e4250"}', '40a64a6f770a138ac9121ed1f0aef1e0cbf9ba3b00401e180709b380d25fdc61', '854feadb5f1b1b026043d559fcdab6dd85223ffc6e0939689f56938668c00d9a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', 3, '2026-12-29 16:03:05.828+00', 124, '1254', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"TluBzPj3dbhzmcQxB9P2lQ==","event":{"stage":1}}', '{"approvalId":"01a2c28a-7dde-7109-935b-b763814b7259","version":3,"type":"stage-opened","at":"2026-12-29T16:03:05.828Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"a4a487939d7aff70a8a7fc644b3c82b93b297ba1e2c8c044dd805903fa61d1e7"}', '854feadb5f1b1b026043d559fcdab6dd85223ffc6e0939689f56938668c00d9a', 'b7614090480d2e38f0badb1c13cf4b5b0e975a2ff1fa25122344e90f9b86be7d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 1, '2026-12-29 16:03:05.844+00', 125, '1255', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"H5t9Ao+2wpewLYN1bS5dUA==","event":{"id":"01a2c28a-7df4-7647-aaf3-edefa73f5a4e","request":{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.844Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7df4-7647-aaf3-edefa73f5a4e","version":1,"type":"requested","at":"2026-12-29T16:03:05.844Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0d9da1ddc737cd2ff6bc19526dc96dbe79a9c25220f6812773e1d46aabcca9b2"}', '0000000000000000000000000000000000000000000000000000000000000000', '5a0fdfc2bc0c9bfe66b59f0d87a2a71c14970b2a2454a6de4ad60d69c4ae157d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 2, '2026-12-29 16:03:05.851+00', 126, '1256', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"93bSKd13dXJRn3A6j11I3A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7df4-7647-aaf3-edefa73f5a4e","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.851Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"0b7848fd2bf3047cd8f125bfe556912950a41d4c721dca6315c3a3fb59f0c99f"}', '5a0fdfc2bc0c9bfe66b59f0d87a2a71c14970b2a2454a6de4ad60d69c4ae157d', '79cd64d6b20101f57213ac12b495134dc133db3b4586d0cb8f5831b89afaf384', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 3, '2026-12-29 16:03:05.851+00', 127, '1256', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"e5bsa9eHzKcFnWHl36NzjA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7df4-7647-aaf3-edefa73f5a4e","version":3,"type":"decided","at":"2026-12-29T16:03:05.851Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7a392566aa057c3d369d7292964d1afe3eb772f1feb24586ef95d5d5f7c88ede"}', '79cd64d6b20101f57213ac12b495134dc133db3b4586d0cb8f5831b89afaf384', '384b11ccd9fb257069463662ecc4368a45806ca836ce60c4dd67226e1b131bf0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 5, '2026-12-29 16:03:05.884+00', 132, '1260', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"OdDl1u/pNSwuavqfqTS/zw==","event":{"versions":[1,2,3,4],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2c28a-7e02-7843-b372-1c7f86cf6a31","version":5,"type":"erased","at":"2026-12-29T16:03:05.884Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"84f87da3de195bcd217e1355e6aaf8f36e9e25efe692cf1638194a53dc081b59"}', 'ff187d8a646f253bc61f21501da6a0b848f2b3f35c77bc6085b02605861cb8e0', '5a6836b00557561b0cba30040f90b5bd9461e375f20ca4e9c9e7914b9b20c0ab', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 1, '2026-12-29 16:03:05.858+00', 128, '1257', 'requested', NULL, '{"approvalId":"01a2c28a-7e02-7843-b372-1c7f86cf6a31","version":1,"type":"requested","at":"2026-12-29T16:03:05.858Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"24ab59d8c11a1857b0abad6d7c1a502a709ff7a6cfed833505c5ab48ffb43ce2"}', '0000000000000000000000000000000000000000000000000000000000000000', 'aa590de4f924209b3cca60f6fca799f584c235cb53e333c4cc7f4297be4768de', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 2, '2026-12-29 16:03:05.864+00', 129, '1258', 'vote-cast', NULL, '{"approvalId":"01a2c28a-7e02-7843-b372-1c7f86cf6a31","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.864Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"451273e1cb8adfe4353a4bbeaf11fddc9022c87c07ab4504b211f81f58b64a8b"}', 'aa590de4f924209b3cca60f6fca799f584c235cb53e333c4cc7f4297be4768de', '2a9c7bc38be76a51240db083c1b3854958131e79c175575c431947a6e9b921fb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 3, '2026-12-29 16:03:05.864+00', 130, '1258', 'decided', NULL, '{"approvalId":"01a2c28a-7e02-7843-b372-1c7f86cf6a31","version":3,"type":"decided","at":"2026-12-29T16:03:05.864Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"d03a8b4f947e11a17429cb59ab58427a0d3eb4785fdaf893f25f1d71103d77ae"}', '2a9c7bc38be76a51240db083c1b3854958131e79c175575c431947a6e9b921fb', '8e11a577dcb5d67ee4e75948087f08de7689388f868c1d8c4dc9722c732f2f2b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 4, '2026-12-29 16:03:05.874+00', 131, '1259', 'revoked', NULL, '{"approvalId":"01a2c28a-7e02-7843-b372-1c7f86cf6a31","version":4,"type":"revoked","at":"2026-12-29T16:03:05.874Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"86b871bba7349fe9bba9d644b4954394fda2bda09ae78564a2d8d79327665cf1"}', '8e11a577dcb5d67ee4e75948087f08de7689388f868c1d8c4dc9722c732f2f2b', 'ff187d8a646f253bc61f21501da6a0b848f2b3f35c77bc6085b02605861cb8e0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', 3, '2026-12-29 16:03:06.05+00', 140, '1271', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"0Liv9OK5jxMeg/hGo1dJGQ==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2026-12-29T16:03:05.977Z"}}', '{"approvalId":"01a2c28a-79c8-7ee5-9dc4-862503a51fde","version":3,"type":"escalated","at":"2026-12-29T16:03:06.050Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"da68d75d62de6b3ab3f339f75134964f9c96889c82dbb3dc681bfa7c99661440"}', '910684ecb6402873d72035f575a110e2f603785d4dd1c994c3d3c866672def76', 'a31822d4d213a5cad4a4feba2c3c21312917b4be2d0ebc08365aba20043479c8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', 1, '2026-12-29 16:03:05.91+00', 133, '1262', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7/3Uu+DzGW/JAnknqwbzSQ==","event":{"id":"01a2c28a-7e36-750e-865a-3d4a0f04a94a","request":{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.910Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7e36-750e-865a-3d4a0f04a94a","version":1,"type":"requested","at":"2026-12-29T16:03:05.910Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ad0e35bf938093b8e4657ad7a0cc9a602977a5e78ed0b921338bebac41305107"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ad5bf4f3d314a41c7c3518edac62973820a0d03241adc659dd8fc60c9b15cc9e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', 2, '2026-12-29 16:03:05.933+00', 134, '1263', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"web","address":"127.0.0.1","key":null,"salt":"iuDwHvNQn3WdIT43jC7Y9Q==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"invitedBy":"user:oliver"},"person":"01a2c28a-5b82-740b-ad6d-aa3d0004b88a"}', '{"approvalId":"01a2c28a-7e36-750e-865a-3d4a0f04a94a","version":2,"type":"vote-cast","at":"2026-12-29T16:03:05.933Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"913bb9a0f558bc9d5a583b43b75cc4b420bf9575d40dbcd874e501bf67054701"}', 'ad5bf4f3d314a41c7c3518edac62973820a0d03241adc659dd8fc60c9b15cc9e', '2da8383bb755b48e1d6ab005e5022df2fa95ca9c709184cfa09c54359458cd33', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', 3, '2026-12-29 16:03:05.933+00', 135, '1263', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"yP3ro5Wc/tTAJNAzTIyCKg==","event":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7e36-750e-865a-3d4a0f04a94a","version":3,"type":"decided","at":"2026-12-29T16:03:05.933Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0ecb6a31c8f8b4561981033a28c8603ef400c42b66f8e22a9c8b9391413aa0c7"}', '2da8383bb755b48e1d6ab005e5022df2fa95ca9c709184cfa09c54359458cd33', '51a5734d5eb6307afa5c94bdd6bf22b70eb8f4bb5f0cc1a8306b7c9b04b46912', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', 1, '2026-12-29 16:03:05.994+00', 136, '1267', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"VHvzeMA/hwUDy3Vtm7d9jw==","event":{"id":"01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87","request":{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:05.994Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87","version":1,"type":"requested","at":"2026-12-29T16:03:05.994Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c19c9ed560f73c1af149dc6a1367a6a4ba2734e5de3571784411f9be7c029bad"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cb8749de62c9b3d7d58f3edfe37410e64dd727306dc26fc82311e1f5ba0795aa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', 1, '2026-12-29 16:03:06.005+00', 137, '1268', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"},"salt":"DjfTa0hZJigxMSR6l7lQIQ==","event":{"id":"01a2c28a-7e95-7820-826c-4678c69e80cb","request":{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:06.005Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7e95-7820-826c-4678c69e80cb","version":1,"type":"requested","at":"2026-12-29T16:03:06.005Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a1ae6531b69112315817340295ef72d2134861a79846e60461bb7b080f614876"}', '0000000000000000000000000000000000000000000000000000000000000000', '330525d161ae96b7381ba563a2e84d2d8743ce409da7569bbd691a48e97f2548', 'e26df83fc5d39fa0f0dc761116c18af1');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', 2, '2026-12-29 16:03:06.012+00', 138, '1269', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ml28BkZWsE5oQpEOz6P5Gw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7e95-7820-826c-4678c69e80cb","version":2,"type":"vote-cast","at":"2026-12-29T16:03:06.012Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"721fcf4ee6ffc951f39e6fc9a718609d1cf5890b010f9543007e7d83981ed917"}', '330525d161ae96b7381ba563a2e84d2d8743ce409da7569bbd691a48e97f2548', 'b1b77db0ec485fe09b8f3e8865aee284f4cf542bce0892f83eb95e2f6a701681', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', 3, '2026-12-29 16:03:06.012+00', 139, '1269', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jzov45oW4bsxQ0hAd7Sm3Q==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7e95-7820-826c-4678c69e80cb","version":3,"type":"decided","at":"2026-12-29T16:03:06.012Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"bb55dc4aac9d4dc4603af091fb9b4ffd621f13f40d4e1254313e151831f6792a"}', 'b1b77db0ec485fe09b8f3e8865aee284f4cf542bce0892f83eb95e2f6a701681', '5bc00166abf3673d6011d88d66a20f1c179539195738b88da15b5b12a9caddd9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', 4, '2026-12-29 16:03:06.05+00', 141, '1271', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"F5M61i5IMh5ZamGIDThG1A==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-79c8-7ee5-9dc4-862503a51fde","version":4,"type":"decided","at":"2026-12-29T16:03:06.050Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"f78f2ae0503875d632c112b4546bcfddfc2bf3c785070aa6a76da76275224ad7"}', 'a31822d4d213a5cad4a4feba2c3c21312917b4be2d0ebc08365aba20043479c8', '49c5c21405bf8e2d2d9a6b4747ad8f56e51903d7922c726a5b5a9d902da35dc5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', 4, '2026-12-29 16:03:06.064+00', 142, '1272', 'result-reported', '{"type":"result-reported","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"KdVQIR1LW34nJMwgg5yNYQ==","event":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711"}}', '{"approvalId":"01a2c28a-7e95-7820-826c-4678c69e80cb","version":4,"type":"result-reported","at":"2026-12-29T16:03:06.064Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"869eae752b3eb2bda2d36276c7befbee0b7c05badfb8afebb61a8608b7d8c7e6"}', '5bc00166abf3673d6011d88d66a20f1c179539195738b88da15b5b12a9caddd9', '5c4dcea83cd8c80ed978852fc41d30458230aed2f62e898f8315ff5dea2df26d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', 1, '2026-12-29 16:03:06.076+00', 143, '1273', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"wrxiklx8ehDYKE2gzqsEAA==","event":{"id":"01a2c28a-7edc-763d-80d8-9b0b5cf36969","request":{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:06.076Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7edc-763d-80d8-9b0b5cf36969","version":1,"type":"requested","at":"2026-12-29T16:03:06.076Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a62d9a1a07210f650249413231e8c67117ff18a7e8d1abfa7c4ce24cff69eae2"}', '0000000000000000000000000000000000000000000000000000000000000000', '334fdaebdf18aaed040e87f97a73467bfbf5c35732bc99b9f4e174a31bbf51d5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', 2, '2026-12-29 16:03:06.092+00', 144, '1275', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BreXlh6B9fY8D7ysBJryHA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7edc-763d-80d8-9b0b5cf36969","version":2,"type":"vote-cast","at":"2026-12-29T16:03:06.092Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"9e1ddd6877c97f0963327752e3ba697637c09f60f7b986c05614dbd5dbb99297"}', '334fdaebdf18aaed040e87f97a73467bfbf5c35732bc99b9f4e174a31bbf51d5', '7071adb50fa2d825758d1f1f86d3a2d90f32edef99510266644be9926f1ccaf1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', 3, '2026-12-29 16:03:06.092+00', 145, '1275', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"4mSVMH5E8Sv9HsJR4gu8zw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-7edc-763d-80d8-9b0b5cf36969","version":3,"type":"decided","at":"2026-12-29T16:03:06.092Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"481c65323d7a42a53fda6e9b0ba95c93f1fdbcb45b0ec37165ca7add21a0fb10"}', '7071adb50fa2d825758d1f1f86d3a2d90f32edef99510266644be9926f1ccaf1', 'ea7454f270b0443dcd4d3f9c97505ac5920aca6954f862c532acd4cd4ddba36b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', 4, '2026-12-29 16:03:06.105+00', 146, '1277', 'result-reported', '{"type":"result-reported","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"TilP3BX/x1GNzSLu0hqGXA==","event":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null}}', '{"approvalId":"01a2c28a-7edc-763d-80d8-9b0b5cf36969","version":4,"type":"result-reported","at":"2026-12-29T16:03:06.105Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"44cafb9f1c4bc5b62a40c217411996fa71a0f30409265998ac7d80f933cd0ef4"}', 'ea7454f270b0443dcd4d3f9c97505ac5920aca6954f862c532acd4cd4ddba36b', 'ad71a604e7f98798b106cd9cfc10fa5e7dd4da60977f40b4d4a7b880414c4096', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 1, '2026-12-29 16:03:06.115+00', 147, '1278', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"nCLWmlfTdwN/JHKSal8W0g==","event":{"id":"01a2c28a-7f03-7a42-9468-d9dbf1a869d7","request":{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-27T16:03:06.115Z","autoApproval":null}}', '{"approvalId":"01a2c28a-7f03-7a42-9468-d9dbf1a869d7","version":1,"type":"requested","at":"2026-12-29T16:03:06.115Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2a41591d93e840af90d8d8daf7c589676d5860ae18c67b0c5d0abbffa0f56cc9"}', '0000000000000000000000000000000000000000000000000000000000000000', '2a18be0896c683d74ddaf1f9d3888a771468efc5f33d7767501c342e0f949ecb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 2, '2026-12-29 16:03:06.122+00', 148, '1279', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"+zrgNBANEOxyLMZnWPaCkw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-7f03-7a42-9468-d9dbf1a869d7","version":2,"type":"vote-cast","at":"2026-12-29T16:03:06.122Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"dfa30ef31591572508dd5d749d9cb0c6bb8dba348367e5280825588750b05969"}', '2a18be0896c683d74ddaf1f9d3888a771468efc5f33d7767501c342e0f949ecb', '92e44460fc21ffa7dd0718b0e36e2fc347b095667f0f5eab1ab5b9115c06ea7b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 1, '2026-12-29 16:03:20.775+00', 149, '1327', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Jshl5BHJ2fsiYxCmO3aaSg==","event":{"id":"01a2c28a-b820-7bfb-a41d-12ceceb6e93c","request":{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T16:03:20.775Z","autoApproval":null}}', '{"approvalId":"01a2c28a-b820-7bfb-a41d-12ceceb6e93c","version":1,"type":"requested","at":"2026-12-29T16:03:20.775Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"aadf3d95165cbd15ff9ef2d6042215d0baced68ebaf14e47594e83f399f9b563"}', '0000000000000000000000000000000000000000000000000000000000000000', '6b2c74e80393adbdb9df87015f0a5d1ff3c060d89ea0fe2dce529c5d2563601f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 1, '2026-12-29 16:03:20.912+00', 150, '1332', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"tZOTV17tk40rj8H7wmXf7g==","event":{"id":"01a2c28a-b8c1-77d0-9ee6-6387c5dea028","request":{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T16:03:20.912Z","autoApproval":null}}', '{"approvalId":"01a2c28a-b8c1-77d0-9ee6-6387c5dea028","version":1,"type":"requested","at":"2026-12-29T16:03:20.912Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"28d54d9ad5f12db0c17952aca17b0f503fcec32cc480372d1b408626149f26c2"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e282cde874f5ebca67d778bd395a020f09b74e17e7f7feb8a5d5c3f99b3489cd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', 1, '2026-12-29 16:03:20.957+00', 151, '1338', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"SNHH63gol8+NDUt1JQevsw==","event":{"id":"01a2c28a-b8e8-7919-b9d8-75f290cb2e99","request":{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T16:03:20.957Z","autoApproval":null}}', '{"approvalId":"01a2c28a-b8e8-7919-b9d8-75f290cb2e99","version":1,"type":"requested","at":"2026-12-29T16:03:20.957Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4e39eef43eee9f22b7d1c1fe656f54cacfb303176d8396780a462f6018e90247"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd349fa314e786e94ef4ae56fdc7557f211b7c9ce5a2f2c531da3de32dca0145f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 2, '2026-12-29 16:03:21+00', 152, '1339', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KcliDZxCD5z/bo+nsiidrQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-b820-7bfb-a41d-12ceceb6e93c","version":2,"type":"vote-cast","at":"2026-12-29T16:03:21.000Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"118e0d7c71c0b82913518f089046c7d0a26c56dfeed88b19576e6ac9072b31e7"}', '6b2c74e80393adbdb9df87015f0a5d1ff3c060d89ea0fe2dce529c5d2563601f', '54d9b7eb9b2cc72deb25d78835daf6ac8e93bbeb230fb2491361905880ae5461', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 3, '2026-12-29 16:03:21+00', 153, '1339', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"i0k58/bJms9zIRklFA09/g==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-b820-7bfb-a41d-12ceceb6e93c","version":3,"type":"decided","at":"2026-12-29T16:03:21.000Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"f32bc9400a07611d7cee21f7cf7484837b60bca91251423f3e220455771926fe"}', '54d9b7eb9b2cc72deb25d78835daf6ac8e93bbeb230fb2491361905880ae5461', '0296e9d592b0957c4008c5e25ae32b99b4b887bb8adfee0a6f4d68e9ab37252c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 2, '2026-12-29 16:03:21.026+00', 154, '1340', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"E1tCWsIzKcEbFOubWbGW2A==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2c28a-b8c1-77d0-9ee6-6387c5dea028","version":2,"type":"vote-cast","at":"2026-12-29T16:03:21.026Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5c6d94c185577acda80419ca4928d879232afae18f522e42dc686f6e14a34773"}', 'e282cde874f5ebca67d778bd395a020f09b74e17e7f7feb8a5d5c3f99b3489cd', '1d546b945c63099711d86de34222594277ab18695a36176ae836965d7ee0ac38', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 3, '2026-12-29 16:03:21.026+00', 155, '1340', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"nEATHW2Rnr84PcIfDpLZ/w==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2c28a-b8c1-77d0-9ee6-6387c5dea028","version":3,"type":"decided","at":"2026-12-29T16:03:21.026Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"cb389cfe5178f15fbbf2595b4f3948597d81fdff2c9e84b03b0b18a2735695de"}', '1d546b945c63099711d86de34222594277ab18695a36176ae836965d7ee0ac38', '053d08fc722e03128afbee51e02ed895098d7daf8c75feed960203bb482223dd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', 1, '2026-12-29 16:03:25.809+00', 156, '1354', 'requested', '{"type":"requested","actor":"user:late","channel":"api","address":"127.0.0.1","key":null,"salt":"IlDt/rx0cHaoVRsjNMudmQ==","event":{"id":"01a2c28a-cbf1-719e-9cd0-49446136c626","request":{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-29T16:03:28.809Z","autoApproval":null}}', '{"approvalId":"01a2c28a-cbf1-719e-9cd0-49446136c626","version":1,"type":"requested","at":"2026-12-29T16:03:25.809Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"82ebf9a534382ca5c22fc4085f052e2242f50595c6645e28c9e66ba9de1aa83a"}', '0000000000000000000000000000000000000000000000000000000000000000', '8bd16b1daa64d1fd46eafb06df779ab8b3a12def24fbeaa5c375591e5ce02b45', NULL);


--
-- Data for Name: approval_intents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_intents VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', '2026-12-29 16:03:25.818+00', 1, 26, 1, 'requested', '{in-app}', '{user:nobody}');


--
-- Data for Name: approval_notifications; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_notifications VALUES ('15cbdf3b-70a7-839e-8901-5dc9f0c1d87d', '01a2c28a-76db-79e8-8849-f2dc93515ed4', 1, 3, 6, '2026-12-29 16:03:04.058+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.100Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.152098+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('98904ce0-8922-83dc-9137-a3136c56adbc', '01a2c28a-771c-7a57-9fd4-7fe42d864e59', 1, 0, 17, '2026-12-29 16:03:04.098+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('42ddd9e1-4508-83e0-a367-ae60d95146bc', '01a2c28a-773b-757c-9e34-9ba490095626', 1, 1, 4, '2026-12-29 16:03:04.127+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e2589595-0d35-848c-90c3-4db5eadfcb8c', '01a2c28a-773b-757c-9e34-9ba490095626', 3, 1, 4, '2026-12-29 16:03:04.146+00', 'decided', 'user:dave', 'in-app', 'user:dave', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('19c4aa02-4a48-8bb4-a182-3afd14333362', '01a2c28a-773b-757c-9e34-9ba490095626', 3, 1, 4, '2026-12-29 16:03:04.146+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a2b2ca1b-de9c-8b31-aacc-3867721cbee5', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 1, 1, 13, '2026-12-29 16:03:04.216+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('16ca09c1-1ff8-8685-aaf8-b7868a9875f5', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 1, 1, 13, '2026-12-29 16:03:04.216+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a859eac1-27e7-843d-8765-416223b819ce', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 2, 1, 13, '2026-12-29 16:03:04.25+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('774ab19b-c7ca-896d-a7d4-181f3ebbfeeb', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, 1, 13, '2026-12-29 16:03:04.272+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c07bfdfb-b386-8cda-a23e-f876871d3f53', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, 1, 13, '2026-12-29 16:03:04.272+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d6c6ae84-85e0-8e86-ae60-2f773e5d0cf1', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, 1, 13, '2026-12-29 16:03:04.272+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d44d8606-2d7f-8e9d-946f-e2f38c2a9a10', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, 1, 13, '2026-12-29 16:03:04.272+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('18847410-33c5-8f7c-88a4-d59ec21731ff', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 4, 1, 13, '2026-12-29 16:03:04.272+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6d0ed890-a1ef-8379-bd89-13e674d5b127', '01a2c28a-7794-7ff9-8df5-ea548174dfe1', 5, 1, 13, '2026-12-29 16:03:04.32+00', 'commented', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2b411a25-491a-841b-adfd-c148e7e8f53e', '01a2c28a-7809-7378-84f7-6b11fbbeefec', 1, 1, 10, '2026-12-29 16:03:04.336+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e677cb6c-ee2e-8cc5-b4e9-c335efcfdfa9', '01a2c28a-7809-7378-84f7-6b11fbbeefec', 3, 1, 10, '2026-12-29 16:03:04.357+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('11d8383c-2afb-82b7-9045-d6c2061961b3', '01a2c28a-7809-7378-84f7-6b11fbbeefec', 3, 1, 10, '2026-12-29 16:03:04.357+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('032a1644-4f74-8473-b53a-7134745d252e', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 1, 1, 6, '2026-12-29 16:03:04.377+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9ac702a7-3443-8295-a3c5-3c2a27c31fce', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 1, 1, 6, '2026-12-29 16:03:04.377+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('56bb2554-5b19-8920-9715-e2cba5e2cc2d', '01a2c28a-771c-7a57-9fd4-7fe42d864e59', 1, 0, 17, '2026-12-29 16:03:04.098+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', '2026-12-29 16:03:11.989939+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('10a2c1cd-2539-8989-b928-4b40bd50d7ea', '01a2c28a-7729-79ae-b492-1e539fe28282', 1, 1, 20, '2026-12-29 16:03:04.108+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.316Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.444496+00', '2026-12-29 16:03:11.990061+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2a6c590d-59f3-86b0-90b8-0d996e9c3d9d', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 2, 1, 6, '2026-12-29 16:03:04.388+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5e680261-6a05-8283-bda9-6c10a1723554', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, 1, 6, '2026-12-29 16:03:04.397+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('45c07fa1-3c2e-8227-bf75-13f23428b212', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, 1, 6, '2026-12-29 16:03:04.397+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('25ddafab-f5e4-82cb-b66d-a57d92b5c480', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, 1, 6, '2026-12-29 16:03:04.397+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1f128bf5-58c2-83b1-8b33-b8a782ed13bf', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, 1, 6, '2026-12-29 16:03:04.397+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('88eb20bc-d9b1-8e76-a04b-f4031530fc9d', '01a2c28a-7832-772c-8a8d-c3abe01f03c6', 4, 1, 6, '2026-12-29 16:03:04.397+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('17adf681-d3fc-8545-8c71-f744f6ff15d0', '01a2c28a-785b-789b-8425-ca341eb4fbe8', 1, 1, 18, '2026-12-29 16:03:04.413+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c6b9f1c6-d118-8089-8a24-231aa49bce90', '01a2c28a-785b-789b-8425-ca341eb4fbe8', 2, 1, 18, '2026-12-29 16:03:04.427+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e0c2230d-f375-8d61-8061-6ac2838f039f', '01a2c28a-785b-789b-8425-ca341eb4fbe8', 3, 1, 18, '2026-12-29 16:03:04.445+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3c6a6006-e50e-8bcf-a963-14a719c5ab5a', '01a2c28a-7886-7245-bd40-b0676f210f0e', 1, 1, 14, '2026-12-29 16:03:04.456+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f0c3be58-2c14-8f10-9c62-25fd69a73478', '01a2c28a-7886-7245-bd40-b0676f210f0e', 2, 1, 14, '2026-12-29 16:03:04.464+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('63fd9982-a0f4-8fe3-992e-bef80b0f5608', '01a2c28a-7886-7245-bd40-b0676f210f0e', 3, 1, 14, '2026-12-29 16:03:04.471+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0cc908f5-cd90-8bce-b367-a796375b50f6', '01a2c28a-7886-7245-bd40-b0676f210f0e', 4, 1, 14, '2026-12-29 16:03:04.478+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0633087b-7f03-8c34-ac18-30087090de90', '01a2c28a-78a2-7619-b9a3-094805fd56f2', 1, 1, 28, '2026-12-29 16:03:04.484+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('365c5056-e62a-81e6-9bec-87544f72a801', '01a2c28a-78a2-7619-b9a3-094805fd56f2', 2, 1, 28, '2026-12-29 16:03:04.504+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('97efc4fa-758e-84e5-ac3a-b0189e7d6c1a', '01a2c28a-78a2-7619-b9a3-094805fd56f2', 2, 1, 28, '2026-12-29 16:03:04.504+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('af75a481-b326-8f80-b976-c8b31a454be6', '01a2c28a-7a42-703a-869c-5b358c37ef4b', 1, 1, 29, '2026-12-29 16:03:04.9+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d02d6e83-96ee-8734-9ded-8a84a49bf845', '01a2c28a-785b-789b-8425-ca341eb4fbe8', 1, 1, 18, '2026-12-29 16:03:04.413+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', '2026-12-29 16:03:11.990094+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('30bad16f-e885-8796-a521-d070cebd32c1', '01a2c28a-7886-7245-bd40-b0676f210f0e', 1, 1, 14, '2026-12-29 16:03:04.456+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.592448+00', '2026-12-29 16:03:11.990115+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('65c16827-5d0d-8e47-8cc7-bc3e94776226', '01a2c28a-78a2-7619-b9a3-094805fd56f2', 1, 1, 28, '2026-12-29 16:03:04.484+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', '2026-12-29 16:03:11.990133+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6ecdaf3c-e6ec-8a79-b52a-32f7aedd420a', '01a2c28a-78c1-72cd-9fc8-10938a4fa133', 1, 1, 17, '2026-12-29 16:03:04.516+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('569fa812-4944-8a56-ae24-e5e2a51a3f7b', '01a2c28a-78c1-72cd-9fc8-10938a4fa133', 2, 1, 17, '2026-12-29 16:03:04.524+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2d470310-8762-83f8-869e-ad13e93c4997', '01a2c28a-78c1-72cd-9fc8-10938a4fa133', 2, 1, 17, '2026-12-29 16:03:04.524+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('18f3510f-e20e-8123-8e4e-a4fdf9c5a222', '01a2c28a-78c1-72cd-9fc8-10938a4fa133', 3, 1, 17, '2026-12-29 16:03:04.535+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('703298d4-7632-88e2-95fe-bc716d8e86bb', '01a2c28a-78de-7251-8830-107c08e399ae', 1, 1, 12, '2026-12-29 16:03:04.545+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7b35558c-7610-80d5-8cf9-ae7338976f19', '01a2c28a-78de-7251-8830-107c08e399ae', 2, 1, 12, '2026-12-29 16:03:04.553+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a066929d-6ea9-84d4-8e7f-670e9b4dc59e', '01a2c28a-78de-7251-8830-107c08e399ae', 2, 1, 12, '2026-12-29 16:03:04.553+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('362c31aa-dd5a-822c-b4fd-0221a87f84e3', '01a2c28a-78de-7251-8830-107c08e399ae', 3, 1, 12, '2026-12-29 16:03:04.585+00', 'delegationRevoked', 'user:dave', 'in-app', 'user:dave', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e1200db5-3c23-874f-b7aa-e8fe0db16927', '01a2c28a-78de-7251-8830-107c08e399ae', 3, 1, 12, '2026-12-29 16:03:04.585+00', 'delegationRevoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5bc1d989-aba8-8dfc-b3e8-2964f8b47dd4', '01a2c28a-78de-7251-8830-107c08e399ae', 4, 1, 12, '2026-12-29 16:03:04.602+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f7ffd339-8a9c-8ef5-83bd-f1b960291f1c', '01a2c28a-795b-796d-841a-b38e9fab6d95', 1, 1, 3, '2026-12-29 16:03:04.67+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cb8950c1-6313-89e8-b52d-44ad6d0586b9', '01a2c28a-795b-796d-841a-b38e9fab6d95', 2, 1, 3, '2026-12-29 16:03:04.677+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('802c835d-5850-89e4-ba88-52818bd1a871', '01a2c28a-795b-796d-841a-b38e9fab6d95', 3, 1, 3, '2026-12-29 16:03:04.682+00', 'commented', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ed48afb3-1044-82c6-bfd7-1e74525e1b4e', '01a2c28a-795b-796d-841a-b38e9fab6d95', 4, 1, 3, '2026-12-29 16:03:04.687+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3490349a-6dbb-85a5-9c0b-b4cd02210416', '01a2c28a-7977-7a16-8719-23efd7d28139', 1, 1, 21, '2026-12-29 16:03:04.698+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('be8d7704-3520-86f4-b23e-d8b17a158ad2', '01a2c28a-7977-7a16-8719-23efd7d28139', 2, 1, 21, '2026-12-29 16:03:04.712+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('25c34d33-5466-847a-9711-a570094fcc82', '01a2c28a-7977-7a16-8719-23efd7d28139', 3, 1, 21, '2026-12-29 16:03:04.712+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8c2e9045-1ca5-82e6-8dd6-755a2df3e954', '01a2c28a-7977-7a16-8719-23efd7d28139', 3, 1, 21, '2026-12-29 16:03:04.712+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e608a469-68c5-81f1-b077-6ddf8dd30c7f', '01a2c28a-78c1-72cd-9fc8-10938a4fa133', 1, 1, 17, '2026-12-29 16:03:04.516+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', '2026-12-29 16:03:11.990151+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0457a3ae-cf27-8912-b639-fa43fc411204', '01a2c28a-78de-7251-8830-107c08e399ae', 1, 1, 12, '2026-12-29 16:03:04.545+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.556Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.661636+00', '2026-12-29 16:03:11.990168+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d36b496e-bd0a-8b29-a854-c86ead5c853c', '01a2c28a-7977-7a16-8719-23efd7d28139', 3, 1, 21, '2026-12-29 16:03:04.712+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('12557e67-6796-8b85-90bb-b6049d964829', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 1, 1, 12, '2026-12-29 16:03:04.72+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('56b12ddf-5829-83b0-a640-dbc34a1d5502', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 2, 1, 12, '2026-12-29 16:03:04.728+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4e1b4f5a-1a9c-838e-bd70-cb7ad77d36ab', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 3, 1, 12, '2026-12-29 16:03:04.728+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6ef4888f-a44d-8491-9e5e-f95285f073b1', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 3, 1, 12, '2026-12-29 16:03:04.728+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('251373b0-ea1f-8079-9173-a7941cd5268d', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 3, 1, 12, '2026-12-29 16:03:04.728+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5f338574-a393-8414-9a09-0810a548aa5e', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 4, 1, 12, '2026-12-29 16:03:04.738+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0a08f8df-f2ad-857e-b2c6-1b0b2923b543', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('73e53a74-d44c-8744-ad36-a59d06243b20', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e9b13129-0573-8ddf-b146-777a56a4fcda', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1b752aab-3307-8c13-9341-bb9874323aba', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a12bd04c-9234-8090-a405-67cdae733fa0', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b92f2d3f-e1e5-8445-b84f-2325c2795a65', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 1, 1, 10, '2026-12-29 16:03:04.614+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f02748aa-0a68-83b5-93c7-ffecca143a68', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 2, 1, 10, '2026-12-29 16:03:04.638+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('27c4b257-205f-8251-b425-1530f01e1f25', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 2, 1, 10, '2026-12-29 16:03:04.638+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.80583+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('de7e87d3-a9bf-80a1-b623-f270c726821e', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 3, 1, 10, '2026-12-29 16:03:04.652+00', 'delegated', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('92625a98-81be-8268-b672-8f72a026b0cf', '01a2c28a-79b0-714a-a6cc-51087be31e8a', 1, 1, 18, '2026-12-29 16:03:04.755+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, '2026-12-29 16:03:05.316748+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e659d5b0-8a4c-820c-bd69-6c71309a18b2', '01a2c28a-79ba-7dd5-aeda-16c5847c400c', 1, 1, 16, '2026-12-29 16:03:04.765+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', NULL, '2026-12-29 16:03:05.316748+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('98336b5c-fa7b-8de1-8ae4-f26f8c058f5f', '01a2c28a-798d-771d-a7ef-a65da403a3a4', 6, 1, 12, '2026-12-29 16:03:04.745+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.795933+00', '2026-12-29 16:03:11.990186+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eba9e2b3-4749-8779-b453-a535ff22d625', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 1, 1, 10, '2026-12-29 16:03:04.614+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.80583+00', '2026-12-29 16:03:11.990209+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9d98b3c0-eacf-8eea-b341-65984767144e', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 3, 1, 10, '2026-12-29 16:03:04.652+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.80583+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('321132ee-50d2-8099-b5e4-7408a9188632', '01a2c28a-7923-7725-817a-ed1a6f19de1c', 4, 1, 10, '2026-12-29 16:03:04.66+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.768Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.80583+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3ba9cddc-f770-837a-bbdb-f8cb2c17549c', '01a2c28a-79df-76f2-9ab7-55055c00ac31', 1, 1, 11, '2026-12-29 16:03:04.803+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.818Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.824118+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1d62172d-5089-8434-885a-bfd1343f8ef3', '01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 3, 1, 12, '2026-12-29 16:03:04.83+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6b80d51f-4ed7-82c5-a0ee-b417e33d9db8', '01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 3, 1, 12, '2026-12-29 16:03:04.83+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0ce79df9-78be-868f-9c11-660465c70dae', '01a2c28a-7a01-7433-8d79-d25e34371e61', 1, 1, 7, '2026-12-29 16:03:04.836+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9dab336d-dd40-8640-b770-94dbead93ce6', '01a2c28a-7a01-7433-8d79-d25e34371e61', 2, 1, 7, '2026-12-29 16:03:04.849+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('801711b8-95b4-8ce7-9aa4-beabb125d87b', '01a2c28a-7a01-7433-8d79-d25e34371e61', 3, 1, 7, '2026-12-29 16:03:04.849+00', 'escalated', 'user:dave', 'in-app', 'user:dave', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('dddc5262-6c36-85f2-b8f0-b7e56043fb05', '01a2c28a-7a01-7433-8d79-d25e34371e61', 3, 1, 7, '2026-12-29 16:03:04.849+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d8dccb33-3f11-80e8-81a1-ec83f5e6ebb6', '01a2c28a-7a16-749f-8a83-6032bc4b97f3', 1, 1, 19, '2026-12-29 16:03:04.856+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bd5742e8-c290-8220-b93b-9814c48aa79c', '01a2c28a-7a16-749f-8a83-6032bc4b97f3', 2, 1, 19, '2026-12-29 16:03:04.869+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('20464d89-56d6-81f9-af92-4597e7519595', '01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 1, 1, 4, '2026-12-29 16:03:04.879+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8e87d115-1ecf-88a9-ab51-8c918843f98e', '01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 2, 1, 4, '2026-12-29 16:03:04.893+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ef6dd6c2-a49f-8ea2-83a6-aa59b6feef1a', '01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 2, 1, 4, '2026-12-29 16:03:04.893+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1b955976-de2e-802d-a6a9-e48f465eb43d', '01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 1, 1, 12, '2026-12-29 16:03:04.814+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.818Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.824118+00', NULL, '2026-12-29 16:03:04.966904+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d0b7e311-2514-805b-a96e-37eb34f90113', '01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 1, 1, 12, '2026-12-29 16:03:04.814+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.818Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.824118+00', NULL, '2026-12-29 16:03:04.966904+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b7d741c6-d205-8dc7-a9ae-ef98f3928128', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 1, 1, 28, '2026-12-29 16:03:04.791+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.818Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.824118+00', NULL, '2026-12-29 16:03:06.084594+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b9bc9aaa-97e8-8089-a1fd-1c68e826c995', '01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 3, 1, 12, '2026-12-29 16:03:04.83+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', '2026-12-29 16:03:11.990226+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7b2af6be-ff89-8270-b126-77977786b00b', '01a2c28a-7a01-7433-8d79-d25e34371e61', 1, 1, 7, '2026-12-29 16:03:04.836+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', '2026-12-29 16:03:11.990244+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e0ad15db-8292-8cb8-8632-df27a98c431c', '01a2c28a-7a01-7433-8d79-d25e34371e61', 3, 1, 7, '2026-12-29 16:03:04.849+00', 'escalated', 'group:security', 'in-app', 'group:security', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.966904+00', '2026-12-29 16:03:11.990262+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('21407be0-f4d9-82e0-b345-a0c964cf07ea', '01a2c28a-7a42-703a-869c-5b358c37ef4b', 2, 1, 29, '2026-12-29 16:03:04.922+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.983722+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('174d847b-cc97-8ed4-8390-0784d3e30172', '01a2c28a-7a42-703a-869c-5b358c37ef4b', 2, 1, 29, '2026-12-29 16:03:04.922+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:04.931Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:04.983722+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7ee1c039-cf5a-80a3-b78f-199e3a0a219b', '01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', 2, 1, 0, '2026-12-29 16:03:04.999+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('27087c1d-7f61-83e2-84c0-4c15f2e4b9ce', '01a2c28a-7aae-74e6-b26a-5fdbd99e7371', 1, 1, 3, '2026-12-29 16:03:05.009+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1bda3c12-2a6c-8fb6-b240-556436ec6e9f', '01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', 3, 1, 8, '2026-12-29 16:03:05.022+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('58cebdae-6849-85a0-bc0f-f35d93ddbfdc', '01a2c28a-7ac2-7825-99a3-8158bd32191c', 1, 1, 8, '2026-12-29 16:03:05.029+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('54b91535-6e84-8b23-b7bf-d240fd4f66a9', '01a2c28a-7ac2-7825-99a3-8158bd32191c', 1, 1, 8, '2026-12-29 16:03:05.029+00', 'requested', 'user:list@example.com', 'in-app', 'user:list@example.com', 'approval-requested', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e726b22b-466d-8716-973f-0440f7244688', '01a2c28a-7ac2-7825-99a3-8158bd32191c', 2, 1, 8, '2026-12-29 16:03:05.04+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7c1b13bc-3113-8fcd-afc4-87bde502f7a7', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 1, 1, 7, '2026-12-29 16:03:05.062+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ddc924de-8501-86f8-bdf7-648c6824b703', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 1, 1, 7, '2026-12-29 16:03:05.062+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d5716916-793d-8b4e-abe0-27b36480d9b7', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 2, 1, 7, '2026-12-29 16:03:05.07+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('74519308-a749-8c9d-8b21-038cc94aae28', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, 1, 7, '2026-12-29 16:03:05.079+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('caf052d3-68ca-814c-b326-4c427f26a807', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, 1, 7, '2026-12-29 16:03:05.079+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('522f4b6a-5516-86f9-95e6-1284cb4e3120', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, 1, 7, '2026-12-29 16:03:05.079+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9ccd2d3b-c37c-80ff-a997-51c46e7a9305', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, 1, 7, '2026-12-29 16:03:05.079+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a063d425-0f36-899c-8310-1a77035b64c2', '01a2c28a-7ae4-7044-b406-bd92696a1ef7', 4, 1, 7, '2026-12-29 16:03:05.079+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('552e268d-a0a6-8722-9213-a12881970dea', '01a2c28a-7a75-721d-a3ba-569d5572c593', 1, 1, 29, '2026-12-29 16:03:04.954+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3769633e-43c2-8c06-b15b-47c8ced79974', '01a2c28a-7afe-77b6-8d64-bb94223dcef3', 1, 1, 29, '2026-12-29 16:03:05.088+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.108386+00', NULL, '2026-12-29 16:03:05.192666+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f79db884-30d1-8578-804d-2624d72204d9', '01a2c28a-7afe-77b6-8d64-bb94223dcef3', 1, 1, 29, '2026-12-29 16:03:05.088+00', 'requested', 'callback:ok', 'webhook', 'ok', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.198Z", "code": 204, "error": null, "status": "Sent", "durationMs": 152}]', '2026-12-29 16:03:05.376968+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2c53379c-e163-831c-8692-aa8d4b6cd830', '01a2c28a-7a75-721d-a3ba-569d5572c593', 2, 1, 29, '2026-12-29 16:03:04.969+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.1683+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43ed338e-d660-8f83-a95b-b46ef046c3a9', '01a2c28a-7a75-721d-a3ba-569d5572c593', 2, 1, 29, '2026-12-29 16:03:04.969+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.1683+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0e7af96b-fcae-88e5-b34e-2dc8beb61087', '01a2c28a-7ad7-7d43-b65f-f6da0967925f', 1, 1, 1, '2026-12-29 16:03:05.053+00', 'requested', 'user:away@example.com', 'in-app', 'user:away@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e5e6340d-e114-8352-89c3-daa936df82c7', '01a2c28a-7ad7-7d43-b65f-f6da0967925f', 2, 1, 1, '2026-12-29 16:03:05.053+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.1683+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a5a25144-ac2b-81d7-b40f-acda3d684c3b', '01a2c28a-7ad7-7d43-b65f-f6da0967925f', 2, 1, 1, '2026-12-29 16:03:05.053+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.093Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.1683+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b9a22f6b-d8c1-8a44-b24b-8af181a65230', '01a2c28a-79b0-714a-a6cc-51087be31e8a', 2, 1, 18, '2026-12-29 16:03:05.279+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('16be45c6-96e2-86e9-a422-ec88781e673b', '01a2c28a-79b0-714a-a6cc-51087be31e8a', 2, 1, 18, '2026-12-29 16:03:05.279+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ef0eff52-def2-8592-9e7d-d9853dcf1057', '01a2c28a-79ba-7dd5-aeda-16c5847c400c', 2, 1, 16, '2026-12-29 16:03:05.279+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7f1339fd-50b9-8cb4-b821-69b2c16d19a4', '01a2c28a-79ba-7dd5-aeda-16c5847c400c', 2, 1, 16, '2026-12-29 16:03:05.279+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2aca3d8b-104f-8ab1-ab4e-764212260c7b', '01a2c28a-79df-76f2-9ab7-55055c00ac31', 2, 1, 11, '2026-12-29 16:03:05.279+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3658b3ab-6750-884f-93f3-61ed72d4be7d', '01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 1, 1, 22, '2026-12-29 16:03:05.442+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4cf6a7d3-b0a5-821b-acfe-ba285356d3bc', '01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 3, 1, 22, '2026-12-29 16:03:05.45+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.544Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.566238+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b1dca7c6-4b20-8e3f-8698-7072aa7190d3', '01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 3, 1, 22, '2026-12-29 16:03:05.45+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.544Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.566238+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b6eb1cdc-877e-854c-a307-54bd6138385f', '01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 1, 1, 6, '2026-12-29 16:03:05.57+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('152e54f8-1956-83c7-9a34-c9b39112ad89', '01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 3, 1, 6, '2026-12-29 16:03:05.605+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.675Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.67835+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4fd3fe2a-ae20-8658-9937-3c698294ea03', '01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 3, 1, 6, '2026-12-29 16:03:05.605+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.675Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.67835+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('50f460a5-6ed4-8ab9-9b78-5dd86709d33e', '01a2c28a-7d17-7011-ae7b-f3c374ed2308', 2, 1, 28, '2026-12-29 16:03:05.699+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.793Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.798594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6fcf489d-ef87-810e-8c42-a872c538eae4', '01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 2, 1, 1, '2026-12-29 16:03:05.729+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.793Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.798594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('61684233-18c7-8491-a5c9-a1151eff7138', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 2, 1, 28, '2026-12-29 16:03:05.279+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', NULL, '2026-12-29 16:03:06.084594+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('90c63e1f-90da-829c-b097-15c6ae864a6a', '01a2c28a-79df-76f2-9ab7-55055c00ac31', 2, 1, 11, '2026-12-29 16:03:05.279+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.303Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.316748+00', '2026-12-29 16:03:11.990282+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4c496729-7083-8630-8b47-9276623b06db', '01a2c28a-7afe-77b6-8d64-bb94223dcef3', 3, 1, 29, '2026-12-29 16:03:05.095+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00d5f3b2-5317-8b19-9469-623ac3884556', '01a2c28a-7afe-77b6-8d64-bb94223dcef3', 3, 1, 29, '2026-12-29 16:03:05.095+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('13d1fb3c-1368-839f-a10a-d5303b11bf11', '01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 1, 1, 20, '2026-12-29 16:03:05.104+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5a6b6752-8a84-8edb-9806-b3d26c144b60', '01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 3, 1, 20, '2026-12-29 16:03:05.113+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('84f975ba-e10f-8579-a46a-5dc8d1c9235b', '01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 3, 1, 20, '2026-12-29 16:03:05.113+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5ddba5e5-6807-84b6-9a35-e6ce53a4ca43', '01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 1, 1, 29, '2026-12-29 16:03:05.149+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f01d7ce2-c712-8b6c-a851-43e38ca4cac6', '01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 3, 1, 29, '2026-12-29 16:03:05.169+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0d0184ad-fbef-86cc-ba0e-6bf19ff08d42', '01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 3, 1, 29, '2026-12-29 16:03:05.169+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.181Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.192666+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1ee6959e-10ee-8b11-a3ba-27ea1aff67bd', '01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 3, 1, 29, '2026-12-29 16:03:05.169+00', 'decided', 'callback:busy', 'webhook', 'busy', 'approval-decided', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-29 16:03:05.192666+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('47c63ac7-c840-82bf-baad-6130dfe71b94', '01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 1, 1, 29, '2026-12-29 16:03:05.149+00', 'requested', 'callback:busy', 'webhook', 'busy', 'approval-requested', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-29 16:08:32.461691+00', NULL, NULL, false, NULL, NULL, 'The endpoint is busy (503).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fd223e7e-4cb6-87d3-a81a-967ae5e2978f', '01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 1, 1, 20, '2026-12-29 16:03:05.104+00', 'requested', 'callback:gone', 'webhook', 'gone', 'approval-requested', '{}', false, false, NULL, 'failed', 1, 0, NULL, NULL, NULL, false, NULL, NULL, 'The endpoint no longer exists (410).', '[{"at": "2026-12-29T16:03:05.291Z", "code": 410, "error": "The endpoint no longer exists (410).", "status": "Failed", "durationMs": 60}]', NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3428929b-2584-8895-b270-c49ec81d5582', '01a2c28a-7afe-77b6-8d64-bb94223dcef3', 3, 1, 29, '2026-12-29 16:03:05.095+00', 'decided', 'callback:ok', 'webhook', 'ok', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.427Z", "code": 204, "error": null, "status": "Sent", "durationMs": 5}]', '2026-12-29 16:03:05.435905+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2fc7e52c-353a-83d3-8436-a1bd0099faf2', '01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 1, 1, 14, '2026-12-29 16:03:05.368+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3c1c9425-c1ea-8b30-9cba-9e962d90c346', '01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 2, 1, 14, '2026-12-29 16:03:05.412+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.429Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.436877+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b06ca612-33fb-823c-8eaa-8f8ea4362d76', '01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 3, 1, 20, '2026-12-29 16:03:05.113+00', 'decided', 'callback:gone', 'webhook', 'gone', 'approval-decided', '{}', false, false, NULL, 'failed', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The destination is disabled: The endpoint no longer exists (410).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0c25b08c-ce95-83a1-af27-fa81b99800ef', '01a2c28a-7e02-7843-b372-1c7f86cf6a31', 1, 1, 5, '2026-12-29 16:03:05.861+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d5e19460-dd87-8012-be1a-013cc9f89d90', '01a2c28a-7e02-7843-b372-1c7f86cf6a31', 3, 1, 5, '2026-12-29 16:03:05.867+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.960127+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fd6cf6ab-2293-8e61-8954-3ff94b2c2b2a', '01a2c28a-7e02-7843-b372-1c7f86cf6a31', 3, 1, 5, '2026-12-29 16:03:05.867+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.960127+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5bcb1913-a92b-8d67-9dcc-0b05978f83fe', '01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 1, 1, 14, '2026-12-29 16:03:05.368+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.429Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.436877+00', '2026-12-29 16:03:11.990294+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('50233624-dcef-84c3-8103-fbe4824f6318', '01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 3, 1, 14, '2026-12-29 16:03:05.426+00', 'commented', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-progress', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.544Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.550173+00', '2026-12-29 16:03:11.990306+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('db2533b5-0e4c-82c4-92b8-06dc60ae5e74', '01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 3, 1, 1, '2026-12-29 16:03:05.757+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.793Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.798594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('acef6a7f-897f-8bd0-81e8-017effdb33e3', '01a2c28a-7da6-752d-a634-9f4f9382dadc', 3, 1, 18, '2026-12-29 16:03:05.776+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.793Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.798594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('dcb89daa-d8c3-8976-b955-b7309aa9dc74', '01a2c28a-7da6-752d-a634-9f4f9382dadc', 3, 1, 18, '2026-12-29 16:03:05.776+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.793Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.798594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1aab5e07-9f65-84d4-9b5a-57a3c3caac00', '01a2c28a-7da6-752d-a634-9f4f9382dadc', 5, 1, 18, '2026-12-29 16:03:05.8+00', 'revoked', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a2444d1f-c911-8a62-b85d-01157ee55a98', '01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', 2, 1, 7, '2026-12-29 16:03:05.816+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2aec0cbb-ff80-853c-9772-da9458b0a54b', '01a2c28a-7dde-7109-935b-b763814b7259', 1, 1, 23, '2026-12-29 16:03:05.824+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('223a87f0-2e2a-83b7-9db9-225c6e8daa3e', '01a2c28a-7dde-7109-935b-b763814b7259', 2, 1, 23, '2026-12-29 16:03:05.831+00', 'voteCast', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d469f907-dc2a-8ae0-9840-5e98f7fa2afb', '01a2c28a-7dde-7109-935b-b763814b7259', 3, 1, 23, '2026-12-29 16:03:05.831+00', 'stageOpened', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('680840ca-23c9-8254-88ff-90a58bb3ee60', '01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 1, 1, 18, '2026-12-29 16:03:05.847+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('833d6a01-8644-8cb9-954f-8c562595237e', '01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 3, 1, 18, '2026-12-29 16:03:05.854+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ce38e6f5-e53e-898f-a332-4e99cf4172ad', '01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 3, 1, 18, '2026-12-29 16:03:05.854+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ba329283-afb5-80b8-ba13-2da17259c63d', '01a2c28a-7da6-752d-a634-9f4f9382dadc', 1, 1, 18, '2026-12-29 16:03:05.769+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, '2026-12-29 16:03:05.941303+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a409f950-ad83-89e4-9c42-116524286cda', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 3, 1, 28, '2026-12-29 16:03:06.055+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1dda60b5-9db0-8217-8de7-bc50be300b5a', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 3, 1, 28, '2026-12-29 16:03:06.055+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('41d28507-ba99-8571-a62c-84b5c01142dd', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 4, 1, 28, '2026-12-29 16:03:06.055+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5cfee997-cac4-865c-83c1-b1b898b72adf', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 4, 1, 28, '2026-12-29 16:03:06.055+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4c145c54-c0ef-874a-adba-b13463a011c3', '01a2c28a-7e36-750e-865a-3d4a0f04a94a', 1, 1, 18, '2026-12-29 16:03:05.915+00', 'requested', 'group:local-team', 'in-app', 'group:local-team', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6780fb04-e79d-8125-b0e2-e814d9dcc75c', '01a2c28a-7e36-750e-865a-3d4a0f04a94a', 3, 1, 18, '2026-12-29 16:03:05.94+00', 'decided', 'group:local-team', 'in-app', 'group:local-team', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c11a2de5-2623-82bc-b032-8463886b3c44', '01a2c28a-7dde-7109-935b-b763814b7259', 3, 1, 23, '2026-12-29 16:03:05.831+00', 'stageOpened', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.941303+00', '2026-12-29 16:03:11.990321+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('47e271e2-87a6-8ae5-a2e7-876eb68dccba', '01a2c28a-79c8-7ee5-9dc4-862503a51fde', 4, 1, 28, '2026-12-29 16:03:06.055+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', '2026-12-29 16:03:11.990331+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('852eb7b6-46a0-8f4a-8e97-32c443ed47d0', '01a2c28a-7e02-7843-b372-1c7f86cf6a31', 4, 1, 5, '2026-12-29 16:03:05.876+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:05.914Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:05.960127+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7ec2c3ae-cfe5-8218-a237-6f83403cf002', '01a2c28a-7edc-763d-80d8-9b0b5cf36969', 3, 1, 15, '2026-12-29 16:03:06.095+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.203Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.208576+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2b894e96-aed0-805b-8ce7-538cd5b0140d', '01a2c28a-7edc-763d-80d8-9b0b5cf36969', 3, 1, 15, '2026-12-29 16:03:06.095+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.203Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.208576+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9dc2f5d9-627f-807c-9672-cdfe926ee42c', '01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 1, 1, 5, '2026-12-29 16:03:06.118+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4b895b1e-8a9f-8bd0-a7cf-320202734e7b', '01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 2, 1, 5, '2026-12-29 16:03:06.125+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.203Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.208576+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3512fbc1-ba3e-8feb-ae89-ac725b8d387a', '01a2c28a-7edc-763d-80d8-9b0b5cf36969', 1, 1, 15, '2026-12-29 16:03:06.081+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.092Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.096432+00', NULL, '2026-12-29 16:03:06.208576+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('de8f152f-7422-82f1-886b-595b896cba93', '01a2c28a-7edc-763d-80d8-9b0b5cf36969', 4, 1, 15, '2026-12-29 16:03:06.108+00', 'resultReported', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-failed', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.203Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.208576+00', '2026-12-29 16:03:11.951574+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('26b8f7f9-aeac-8a41-a32c-310e59439f4d', '01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 1, 1, 5, '2026-12-29 16:03:06.118+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.203Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.208576+00', '2026-12-29 16:03:11.990378+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('27a93cbb-2c75-89dd-9d37-42b82bc23674', '01a2c28a-7e36-750e-865a-3d4a0f04a94a', 3, 1, 18, '2026-12-29 16:03:05.94+00', 'decided', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('89cbe65c-0732-8a78-91db-e06a90546cf5', '01a2c28a-7e36-750e-865a-3d4a0f04a94a', 3, 1, 18, '2026-12-29 16:03:05.94+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f20028a9-0a92-8ae3-b3c9-39f90ae7f2fd', '01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', 1, 1, 19, '2026-12-29 16:03:05.998+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('44058985-cd13-82c0-b000-43dd43e819e9', '01a2c28a-7e95-7820-826c-4678c69e80cb', 1, 1, 1, '2026-12-29 16:03:06.007+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('47f65ae6-8e90-86e5-84d5-36630627902f', '01a2c28a-7e95-7820-826c-4678c69e80cb', 3, 1, 1, '2026-12-29 16:03:06.015+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6f773d94-a055-80e4-a751-a27fa176424e', '01a2c28a-7e95-7820-826c-4678c69e80cb', 3, 1, 1, '2026-12-29 16:03:06.015+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7263b6af-1259-84a4-b239-eb99a129f0be', '01a2c28a-7e95-7820-826c-4678c69e80cb', 3, 1, 1, '2026-12-29 16:03:06.015+00', 'decided', 'service:shop-deploy', 'in-app', 'service:shop-deploy', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:06.072Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:06.084594+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a2c3089d-7afa-86ee-a0d8-2985599df9b4', '01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 3, 1, 8, '2026-12-29 16:03:21.017+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:21.137Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:21.168585+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('100d71ef-986d-8394-aed8-8c62fe90eea4', '01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 3, 1, 8, '2026-12-29 16:03:21.017+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:21.137Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:21.168585+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f9ddec5b-f085-86d3-b0f0-ec10c20e2252', '01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 1, 1, 20, '2026-12-29 16:03:20.916+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('96623164-df31-833c-9d59-5f26b79933fe', '01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 3, 1, 20, '2026-12-29 16:03:21.032+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:21.137Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:21.168585+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b1e2065b-01a5-82dc-9f8b-bee455174c0f', '01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 3, 1, 20, '2026-12-29 16:03:21.032+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:21.137Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:21.168585+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('88ccf9ba-2dbb-8e42-b7b8-1235ad21c91d', '01a2c28a-b8e8-7919-b9d8-75f290cb2e99', 1, 1, 19, '2026-12-29 16:03:20.963+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:21.137Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:21.168585+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('77a418a4-1a2c-8909-8653-ac661bf7724e', '01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 1, 1, 8, '2026-12-29 16:03:20.821+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-29T16:03:20.850Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-29 16:03:20.939484+00', NULL, '2026-12-29 16:03:21.168585+00', NULL, 0, 0, NULL);


--
-- Data for Name: approval_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_requests VALUES ('01a2c28a-76db-79e8-8849-f2dc93515ed4', 'user:ann@example.com', 3, false, '2026-12-29 16:03:04.027+00', 'deploy', NULL, NULL, '{"team": "payments", "größe": "10 µm"}', 'Waits 1', '{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '8a858212afeddaca02515b50f20ddf764466656ed0571cd8ede764be2c049020', 0, 0, 'pending', '2026-12-29 16:03:04.027+00', '2035-12-27 16:03:04.027+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fb440547-7d21-47e5-b6fa-390011927fc8","at":"2026-12-29T16:03:04.027Z"}],"createdAt":"2026-12-29T16:03:04.027Z","updatedAt":"2026-12-29T16:03:04.027Z","headHash":"8a858212afeddaca02515b50f20ddf764466656ed0571cd8ede764be2c049020","deadline":"2035-12-27T16:03:04.027Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-771c-7a57-9fd4-7fe42d864e59', 'service:ci', 0, false, '2026-12-29 16:03:04.094+00', 'deploy', NULL, NULL, NULL, 'Waits for ever 1', '{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '42582d90684077aa1ee9b3349a30945ddf839743d9fe9d2a67c13ea614c6ff4d', 0, 0, 'pending', '2026-12-29 16:03:04.094+00', NULL, NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"a85d5685-a5f8-4cf2-aac8-c550f1d34872","at":"2026-12-29T16:03:04.094Z"}],"createdAt":"2026-12-29T16:03:04.094Z","updatedAt":"2026-12-29T16:03:04.094Z","headHash":"42582d90684077aa1ee9b3349a30945ddf839743d9fe9d2a67c13ea614c6ff4d","deadline":null,"decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7729-79ae-b492-1e539fe28282', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.105+00', 'deploy', NULL, NULL, NULL, 'Anybody 1', '{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'e3e6d8af61765495555d06321b6a130add957be3641c5169fa2879ee109f5526', 0, 0, 'pending', '2026-12-29 16:03:04.105+00', '2035-12-27 16:03:04.105+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7db52fb8-6ee4-4ade-bacf-95020d073141","at":"2026-12-29T16:03:04.105Z"}],"createdAt":"2026-12-29T16:03:04.105Z","updatedAt":"2026-12-29T16:03:04.105Z","headHash":"e3e6d8af61765495555d06321b6a130add957be3641c5169fa2879ee109f5526","deadline":"2035-12-27T16:03:04.105Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.124+00', 'deploy', NULL, NULL, NULL, 'Anybody has approved 1', '{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '1c5bb108d0a7a468d1c42a1bef6107a6a02733ef2b988675beeb4e8dc0746d4a', 0, 0, 'approved', '2026-12-29 16:03:04.134+00', NULL, '2026-12-29 16:03:04.134+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[],"channel":"api","at":"2026-12-29T16:03:04.134Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"41288b0f-a97d-46a6-abdd-e3d9a59a5aa7","at":"2026-12-29T16:03:04.124Z"},{"id":"6f2ad750-600b-424f-8a39-586e7438df69","at":"2026-12-29T16:03:04.134Z"}],"createdAt":"2026-12-29T16:03:04.124Z","updatedAt":"2026-12-29T16:03:04.134Z","headHash":"1c5bb108d0a7a468d1c42a1bef6107a6a02733ef2b988675beeb4e8dc0746d4a","deadline":"2035-12-27T16:03:04.124Z","decision":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:04.134Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', 'user:jürgen@example.com', 1, false, '2026-12-29 16:03:04.212+00', 'deploy', NULL, NULL, NULL, 'Approved with inputs 1', '{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"After the decision","channel":"api","at":"2026-12-29T16:03:04.314Z"}]', 5, 'b9175a7e776e9d9169783d56c465f879a6118b221beaba14b6005f14d63f4c8e', 0, 0, 'approved', '2026-12-29 16:03:04.314+00', NULL, '2026-12-29 16:03:04.267+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.224Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.267Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8e5e27e4-0634-49df-9b50-f3d9137ec492","at":"2026-12-29T16:03:04.212Z"},{"id":"767f98fe-ae82-4325-ac88-0b105d9def4b","at":"2026-12-29T16:03:04.224Z"},{"id":"8372af5a-749c-428b-b41c-cebe69dd218f","at":"2026-12-29T16:03:04.267Z"},{"id":"b4cc60ad-7a8b-4809-beb2-3d6d2e7872cb","at":"2026-12-29T16:03:04.314Z"}],"createdAt":"2026-12-29T16:03:04.212Z","updatedAt":"2026-12-29T16:03:04.314Z","headHash":"b9175a7e776e9d9169783d56c465f879a6118b221beaba14b6005f14d63f4c8e","deadline":"2035-12-27T16:03:04.212Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"at":"2026-12-29T16:03:04.267Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.329+00', 'deploy', NULL, NULL, NULL, 'Rejected 1', '{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '7a50db560c83b63c5398fb6256a83d62290d3bcb674f5f40f9e831e3866030ec', 0, 0, 'rejected', '2026-12-29 16:03:04.351+00', NULL, '2026-12-29 16:03:04.351+00', 'rejected', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.351Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8671f812-8fd5-4df9-b9d3-332335272c02","at":"2026-12-29T16:03:04.329Z"},{"id":"0184fc32-7a83-45f7-a54d-4708ba279dbf","at":"2026-12-29T16:03:04.351Z"}],"createdAt":"2026-12-29T16:03:04.329Z","updatedAt":"2026-12-29T16:03:04.351Z","headHash":"7a50db560c83b63c5398fb6256a83d62290d3bcb674f5f40f9e831e3866030ec","deadline":"2035-12-27T16:03:04.329Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null,"at":"2026-12-29T16:03:04.351Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.371+00', 'deploy', NULL, NULL, NULL, 'One of two rejections 1', '{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '554a86373ff928c54f8502eb52dc5d46c9711fee43813a9a9d373781c30c67d5', 0, 0, 'approved', '2026-12-29 16:03:04.394+00', NULL, '2026-12-29 16:03:04.394+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.385Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.394Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b2737f6c-de89-4ffe-b4bc-f0329bbecf8f","at":"2026-12-29T16:03:04.371Z"},{"id":"07ba71a3-8587-4dd0-82e7-dfb26ddba1ec","at":"2026-12-29T16:03:04.385Z"},{"id":"197f6da7-adc1-43b6-b093-612863dc757a","at":"2026-12-29T16:03:04.394Z"}],"createdAt":"2026-12-29T16:03:04.371Z","updatedAt":"2026-12-29T16:03:04.394Z","headHash":"554a86373ff928c54f8502eb52dc5d46c9711fee43813a9a9d373781c30c67d5","deadline":"2035-12-27T16:03:04.371Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:04.394Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.411+00', 'deploy', NULL, NULL, NULL, 'Vote taken back 1', '{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'a34ba0b06ccf1f32e470c21fd00a1ec14aac891fc6711e1dc1498d54a9efc6b2', 0, 0, 'pending', '2026-12-29 16:03:04.439+00', '2035-12-27 16:03:04.411+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"40ac3e18-abbf-4f84-92c7-8db82b8c3cec","at":"2026-12-29T16:03:04.411Z"},{"id":"31d9d1cc-a71f-4168-a995-61e53009fe81","at":"2026-12-29T16:03:04.418Z"},{"id":"255816ec-9667-499c-bc12-07a4d60f7b8b","at":"2026-12-29T16:03:04.439Z"}],"createdAt":"2026-12-29T16:03:04.411Z","updatedAt":"2026-12-29T16:03:04.439Z","headHash":"a34ba0b06ccf1f32e470c21fd00a1ec14aac891fc6711e1dc1498d54a9efc6b2","deadline":"2035-12-27T16:03:04.411Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.454+00', 'deploy', NULL, NULL, NULL, 'Voted again 1', '{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '38dd549bd648c4f51c83442d83b6a2f5dc9849d87cf53814fc67e1afb942a87b', 0, 0, 'pending', '2026-12-29 16:03:04.475+00', '2035-12-27 16:03:04.454+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.475Z"}],"withdrawn":[],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"212fd1b2-e76e-431b-8720-a89c2b60fe29","at":"2026-12-29T16:03:04.454Z"},{"id":"5ce99555-b21e-4065-8d5c-fbd3e7f11e07","at":"2026-12-29T16:03:04.461Z"},{"id":"6e95ad7c-9ab7-4da8-91b8-ffd07506709c","at":"2026-12-29T16:03:04.468Z"},{"id":"08c306df-a0b1-4a79-b0be-88fa5c957c6b","at":"2026-12-29T16:03:04.475Z"}],"createdAt":"2026-12-29T16:03:04.454Z","updatedAt":"2026-12-29T16:03:04.475Z","headHash":"38dd549bd648c4f51c83442d83b6a2f5dc9849d87cf53814fc67e1afb942a87b","deadline":"2035-12-27T16:03:04.454Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.482+00', 'deploy', NULL, NULL, NULL, 'Delegated 1', '{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '57eb057d2be36ec4155db632ae357cc4038a202b47c315dfcf5975ca3e1afdb5', 0, 0, 'pending', '2026-12-29 16:03:04.493+00', '2035-12-27 16:03:04.482+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-29T16:03:04.493Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"86fa5eb0-03eb-44eb-836f-32976727d74d","at":"2026-12-29T16:03:04.482Z"},{"id":"7987dcf7-b566-424c-ab5d-efbfe5af60c8","at":"2026-12-29T16:03:04.493Z"}],"createdAt":"2026-12-29T16:03:04.482Z","updatedAt":"2026-12-29T16:03:04.493Z","headHash":"57eb057d2be36ec4155db632ae357cc4038a202b47c315dfcf5975ca3e1afdb5","deadline":"2035-12-27T16:03:04.482Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', 'service:ci', 1, false, '2026-12-29 16:03:06.076+00', 'deploy', NULL, NULL, NULL, 'Failed 1', '{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'ad71a604e7f98798b106cd9cfc10fa5e7dd4da60977f40b4d4a7b880414c4096', 0, 0, 'approved', '2026-12-29 16:03:06.105+00', NULL, '2026-12-29 16:03:06.092+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:06.092Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6c8c7534-015f-4623-ba82-3ba87b49aeb9","at":"2026-12-29T16:03:06.076Z"},{"id":"6b2b49f3-5f90-4754-930e-517758f7bb8a","at":"2026-12-29T16:03:06.092Z"},{"id":"760fdd88-16e3-46c4-b43d-5884f2029c52","at":"2026-12-29T16:03:06.105Z"}],"createdAt":"2026-12-29T16:03:06.076Z","updatedAt":"2026-12-29T16:03:06.105Z","headHash":"ad71a604e7f98798b106cd9cfc10fa5e7dd4da60977f40b4d4a7b880414c4096","deadline":"2035-12-27T16:03:06.076Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:06.092Z"},"erased":false,"result":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null,"at":"2026-12-29T16:03:06.105Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.514+00', 'deploy', NULL, NULL, NULL, 'Delegate has voted 1', '{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'ce52e11049c7a2e0e1b4b6360b6b516148bc7d915126e10f28187c7360abcc33', 0, 0, 'pending', '2026-12-29 16:03:04.528+00', '2035-12-27 16:03:04.514+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-29T16:03:04.528Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-29T16:03:04.521Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e469e629-8997-4ae4-bf89-daf90fa2339d","at":"2026-12-29T16:03:04.514Z"},{"id":"bba4e67c-c050-43ca-8338-85a7f80441fa","at":"2026-12-29T16:03:04.521Z"},{"id":"f8e2e506-56f4-42cc-8796-109bc814695b","at":"2026-12-29T16:03:04.528Z"}],"createdAt":"2026-12-29T16:03:04.514Z","updatedAt":"2026-12-29T16:03:04.528Z","headHash":"ce52e11049c7a2e0e1b4b6360b6b516148bc7d915126e10f28187c7360abcc33","deadline":"2035-12-27T16:03:04.514Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.542+00', 'deploy', NULL, NULL, NULL, 'Delegation ended 1', '{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '1189f8b0accd67ae021a773d08a6b86d34f680c6cf9442456870ce1b44af1e5d', 0, 0, 'pending', '2026-12-29 16:03:04.599+00', '2035-12-27 16:03:04.542+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.599Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":[],"at":"2026-12-29T16:03:04.549Z","revokedAt":"2026-12-29T16:03:04.568Z"}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"cadd2ae9-77e2-472c-9da5-932631a35f01","at":"2026-12-29T16:03:04.542Z"},{"id":"7cebcb5f-36dc-48da-a420-808d0c571607","at":"2026-12-29T16:03:04.549Z"},{"id":"885e3827-4aef-49da-815c-7e7beffa86f6","at":"2026-12-29T16:03:04.568Z"},{"id":"3b4d0e7c-471b-41f3-8ca2-6bb8457f613f","at":"2026-12-29T16:03:04.599Z"}],"createdAt":"2026-12-29T16:03:04.542Z","updatedAt":"2026-12-29T16:03:04.599Z","headHash":"1189f8b0accd67ae021a773d08a6b86d34f680c6cf9442456870ce1b44af1e5d","deadline":"2035-12-27T16:03:04.542Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.611+00', 'deploy', NULL, NULL, NULL, 'Delegated twice 1', '{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '4dbb111f8e588518644d239ca4e2c7febfb6cc96f94f6afad172b0d3ace5b8dd', 0, 0, 'pending', '2026-12-29 16:03:04.656+00', '2035-12-27 16:03:04.611+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-29T16:03:04.656Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"at":"2026-12-29T16:03:04.625Z","revokedAt":null},{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"at":"2026-12-29T16:03:04.647Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"67804c70-ef6a-4f7d-8f3c-d1f644f6ebe6","at":"2026-12-29T16:03:04.611Z"},{"id":"eb432f2d-a113-4d9e-a91c-4ebcffb12250","at":"2026-12-29T16:03:04.625Z"},{"id":"41656092-4138-4790-bcb3-50aae24d0157","at":"2026-12-29T16:03:04.647Z"},{"id":"3b3dd61b-f4e6-40d5-bb68-dfca932510f6","at":"2026-12-29T16:03:04.656Z"}],"createdAt":"2026-12-29T16:03:04.611Z","updatedAt":"2026-12-29T16:03:04.656Z","headHash":"4dbb111f8e588518644d239ca4e2c7febfb6cc96f94f6afad172b0d3ace5b8dd","deadline":"2035-12-27T16:03:04.611Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.668+00', 'deploy', NULL, NULL, NULL, 'Discussed 1', '{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Please look","channel":"api","at":"2026-12-29T16:03:04.674Z"},{"by":"user:bob@example.com","text":"Why now?\nSecond line","channel":"api","at":"2026-12-29T16:03:04.680Z"},{"by":"user:ann@example.com","text":"Because ‘of’ it","channel":"api","at":"2026-12-29T16:03:04.685Z"}]', 4, 'be52ee2b1d23c9cd698c5bde69a755c77e3275db02965c64d258dd3e015581e8', 0, 0, 'pending', '2026-12-29 16:03:04.685+00', '2035-12-27 16:03:04.668+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"893793ec-a451-4378-87a5-7618520b4e88","at":"2026-12-29T16:03:04.668Z"},{"id":"6f47e8ab-09ff-452d-9bca-6a38b1546bd4","at":"2026-12-29T16:03:04.674Z"},{"id":"3ff13e5b-5430-4a24-abc5-a56e3662693b","at":"2026-12-29T16:03:04.680Z"},{"id":"1fd16e94-d35e-4bc6-a5db-d328887bb77e","at":"2026-12-29T16:03:04.685Z"}],"createdAt":"2026-12-29T16:03:04.668Z","updatedAt":"2026-12-29T16:03:04.685Z","headHash":"be52ee2b1d23c9cd698c5bde69a755c77e3275db02965c64d258dd3e015581e8","deadline":"2035-12-27T16:03:04.668Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', 'user:jürgen@example.com', 1, false, '2026-12-29 16:03:04.695+00', 'deploy', NULL, NULL, NULL, 'Second stage is open 1', '{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '4ce8d66ac4ec166193f716391ef68b4cde87de283409d35ccb3f3727cefe1ee9', 1, 0, 'pending', '2026-12-29 16:03:04.708+00', '2035-12-27 16:03:04.695+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.708Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f9cf2bda-3a82-46c7-a50d-570c8651377a","at":"2026-12-29T16:03:04.695Z"},{"id":"8d896528-4ee2-426f-b4a1-47bcec210ff6","at":"2026-12-29T16:03:04.708Z"}],"createdAt":"2026-12-29T16:03:04.695Z","updatedAt":"2026-12-29T16:03:04.708Z","headHash":"4ce8d66ac4ec166193f716391ef68b4cde87de283409d35ccb3f3727cefe1ee9","deadline":"2035-12-27T16:03:04.695Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', 'user:jürgen@example.com', 1, false, '2026-12-29 16:03:04.717+00', 'deploy', NULL, NULL, NULL, 'Both stages approved 1', '{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 6, 'b406c64418d6fb7f85df9066d4f23ccdf7e00d88a4af955ba14f9359565da6f6', 1, 0, 'approved', '2026-12-29 16:03:04.742+00', NULL, '2026-12-29 16:03:04.742+00', 'approved', 'votes', '{"version":6,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.723Z"},{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.732Z"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.742Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8ad507fe-8efb-44e9-904b-72bde082b411","at":"2026-12-29T16:03:04.717Z"},{"id":"38c7e6d7-56f7-4e0b-ad36-48be8b067ad4","at":"2026-12-29T16:03:04.723Z"},{"id":"5a0b7422-fafd-46cc-b375-67a798229258","at":"2026-12-29T16:03:04.732Z"},{"id":"46838463-00d4-478f-908e-1a72931cc438","at":"2026-12-29T16:03:04.742Z"}],"createdAt":"2026-12-29T16:03:04.717Z","updatedAt":"2026-12-29T16:03:04.742Z","headHash":"b406c64418d6fb7f85df9066d4f23ccdf7e00d88a4af955ba14f9359565da6f6","deadline":"2035-12-27T16:03:04.717Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:04.742Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-79b0-714a-a6cc-51087be31e8a', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.752+00', 'deploy', NULL, NULL, NULL, 'Timed out 1', '{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'dff4029e84172e94e9516c39b27912b4199556cf8021e6947a4fd99bdff7930d', 0, 0, 'rejected', '2026-12-29 16:03:05.264+00', NULL, '2026-12-29 16:03:05.264+00', 'rejected', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fe17d7bf-8ee2-4d14-91a3-16c69c244d61","at":"2026-12-29T16:03:04.752Z"}],"createdAt":"2026-12-29T16:03:04.752Z","updatedAt":"2026-12-29T16:03:05.264Z","headHash":"dff4029e84172e94e9516c39b27912b4199556cf8021e6947a4fd99bdff7930d","deadline":"2026-12-29T16:03:05.152Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.264Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-79ba-7dd5-aeda-16c5847c400c', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.762+00', 'deploy', NULL, NULL, NULL, 'Approved by timeout 1', '{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '0e56b320a87a1421b2e13ebd2d52aa7e5284c06526e596106282681e96a802c7', 0, 0, 'approved', '2026-12-29 16:03:05.265+00', NULL, '2026-12-29 16:03:05.265+00', 'approved', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7068b1de-e808-4e3a-8cf9-1203d3eb88d3","at":"2026-12-29T16:03:04.762Z"}],"createdAt":"2026-12-29T16:03:04.762Z","updatedAt":"2026-12-29T16:03:05.265Z","headHash":"0e56b320a87a1421b2e13ebd2d52aa7e5284c06526e596106282681e96a802c7","deadline":"2026-12-29T16:03:05.162Z","decision":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.265Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.777+00', 'deploy', NULL, NULL, NULL, 'Reminded, escalated, timed out 1', '{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '49c5c21405bf8e2d2d9a6b4747ad8f56e51903d7922c726a5b5a9d902da35dc5', 0, 1, 'rejected', '2026-12-29 16:03:06.05+00', NULL, '2026-12-29 16:03:06.05+00', 'rejected', 'timeout', '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":1,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"40b5786a-8875-4aca-855f-f6c64d5a1e69","at":"2026-12-29T16:03:04.777Z"}],"createdAt":"2026-12-29T16:03:04.777Z","updatedAt":"2026-12-29T16:03:06.050Z","headHash":"49c5c21405bf8e2d2d9a6b4747ad8f56e51903d7922c726a5b5a9d902da35dc5","deadline":"2026-12-29T16:03:05.977Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-29T16:03:06.050Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.812+00', 'deploy', NULL, NULL, NULL, 'Rejected and out of reach 1', '{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '36b3f7cfe1cca073f9aed0e66e617ed5cde4c6104fcc078dfc9b6ab662cb88f6', 0, 0, 'rejected', '2026-12-29 16:03:04.824+00', NULL, '2026-12-29 16:03:04.824+00', 'rejected', 'unreachable', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.824Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6cfafbd6-fa67-4fcc-b24a-1d765528b363","at":"2026-12-29T16:03:04.812Z"},{"id":"d7e23662-d188-459c-975d-33ad9a7b99b8","at":"2026-12-29T16:03:04.824Z"}],"createdAt":"2026-12-29T16:03:04.812Z","updatedAt":"2026-12-29T16:03:04.824Z","headHash":"36b3f7cfe1cca073f9aed0e66e617ed5cde4c6104fcc078dfc9b6ab662cb88f6","deadline":"2035-12-27T16:03:04.812Z","decision":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null,"at":"2026-12-29T16:03:04.824Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.799+00', 'deploy', NULL, NULL, NULL, 'Escalated by time 1', '{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '9ebdde365b639fcdd13ec47481eb1070961220f88ec29c65bad092fbd465b01f', 0, 1, 'pending', '2026-12-29 16:03:05.267+00', '2035-12-27 16:03:04.799+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5950c95b-3a5d-4ae7-98e8-16edf8bbcc96","at":"2026-12-29T16:03:04.799Z"}],"createdAt":"2026-12-29T16:03:04.799Z","updatedAt":"2026-12-29T16:03:05.267Z","headHash":"9ebdde365b639fcdd13ec47481eb1070961220f88ec29c65bad092fbd465b01f","deadline":"2035-12-27T16:03:04.799Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.833+00', 'deploy', NULL, NULL, NULL, 'Escalated because out of reach 1', '{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '80ee8093fff85509cbd73857c77a786fa002f689175d30b1476cf6d49c64448b', 0, 1, 'pending', '2026-12-29 16:03:04.841+00', '2035-12-27 16:03:04.833+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:04.841Z"}],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1d23e5af-93bd-4c0d-9178-42243bbc70d7","at":"2026-12-29T16:03:04.833Z"},{"id":"e60e77a7-b149-43b8-87d2-24e245dd3646","at":"2026-12-29T16:03:04.841Z"}],"createdAt":"2026-12-29T16:03:04.833Z","updatedAt":"2026-12-29T16:03:04.841Z","headHash":"80ee8093fff85509cbd73857c77a786fa002f689175d30b1476cf6d49c64448b","deadline":"2035-12-27T16:03:04.833Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7a16-749f-8a83-6032bc4b97f3', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.854+00', 'deploy', NULL, NULL, NULL, 'Withdrawn 1', '{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'a37644e9e391a636ae3db79ea03cdbe0175410b3a0d5ee7e4367f28eadd65be1', 0, 0, 'cancelled', '2026-12-29 16:03:04.866+00', NULL, '2026-12-29 16:03:04.866+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"eca3e2ea-9f95-4f5b-81f6-b262a2eb9f51","at":"2026-12-29T16:03:04.854Z"},{"id":"469a083d-9b76-4442-a199-497ed0fabdb3","at":"2026-12-29T16:03:04.866Z"}],"createdAt":"2026-12-29T16:03:04.854Z","updatedAt":"2026-12-29T16:03:04.866Z","headHash":"a37644e9e391a636ae3db79ea03cdbe0175410b3a0d5ee7e4367f28eadd65be1","deadline":"2035-12-27T16:03:04.854Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null,"at":"2026-12-29T16:03:04.866Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', 'service:ci', 1, false, '2026-12-29 16:03:04.877+00', 'deploy', NULL, NULL, NULL, 'Stopped by an operator 1', '{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '37089eb929d56db5788932c17ec870e74641cb81ac887b64e0116cea9d140294', 0, 0, 'cancelled', '2026-12-29 16:03:04.89+00', NULL, '2026-12-29 16:03:04.89+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5062681e-3c9a-4327-a1fd-423ade2ea098","at":"2026-12-29T16:03:04.877Z"},{"id":"989b4f07-a398-457f-baef-0e7e55a4a52f","at":"2026-12-29T16:03:04.890Z"}],"createdAt":"2026-12-29T16:03:04.877Z","updatedAt":"2026-12-29T16:03:04.890Z","headHash":"37089eb929d56db5788932c17ec870e74641cb81ac887b64e0116cea9d140294","deadline":"2035-12-27T16:03:04.877Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null,"at":"2026-12-29T16:03:04.890Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7a42-703a-869c-5b358c37ef4b', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.898+00', 'deploy', NULL, NULL, NULL, 'Overridden 1', '{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '5a3f56fb9adedec4571a6770debb62c6f486cb78589d145cdfe92968ee9632c5', 0, 0, 'approved', '2026-12-29 16:03:04.919+00', NULL, '2026-12-29 16:03:04.919+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"15226b7c-a338-4522-afdb-b4770691b02f","at":"2026-12-29T16:03:04.898Z"},{"id":"ef73a06e-70ba-4d51-8fda-69a29b108d07","at":"2026-12-29T16:03:04.919Z"}],"createdAt":"2026-12-29T16:03:04.898Z","updatedAt":"2026-12-29T16:03:04.919Z","headHash":"5a3f56fb9adedec4571a6770debb62c6f486cb78589d145cdfe92968ee9632c5","deadline":"2035-12-27T16:03:04.898Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"at":"2026-12-29T16:03:04.919Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7a75-721d-a3ba-569d5572c593', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.949+00', 'deploy', NULL, NULL, NULL, 'Overridden, no 1', '{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'a0f8d1f1d53a798610845da8682e51c33a768f7946aea2b91cdcbcec6e062a67', 0, 0, 'rejected', '2026-12-29 16:03:04.966+00', NULL, '2026-12-29 16:03:04.966+00', 'rejected', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f0f10126-5b01-4efb-9a80-b3b5179b98b7","at":"2026-12-29T16:03:04.949Z"},{"id":"2f236a37-e70e-44d9-934a-17b63b0ca90b","at":"2026-12-29T16:03:04.966Z"}],"createdAt":"2026-12-29T16:03:04.949Z","updatedAt":"2026-12-29T16:03:04.966Z","headHash":"a0f8d1f1d53a798610845da8682e51c33a768f7946aea2b91cdcbcec6e062a67","deadline":"2035-12-27T16:03:04.949Z","decision":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"at":"2026-12-29T16:03:04.966Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', 'user:ann@example.com', 1, false, '2026-12-29 16:03:04.995+00', 'deploy', NULL, NULL, NULL, 'Approved by condition 1', '{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4e7555d8c591d58e938ffe3f7705e7b4a5be195297cc893eae74aaca4776779b', 0, 0, 'approved', '2026-12-29 16:03:04.995+00', NULL, '2026-12-29 16:03:04.995+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5a35f99c-1c05-4287-a5c3-b50ffb78d07e","at":"2026-12-29T16:03:04.995Z"}],"createdAt":"2026-12-29T16:03:04.995Z","updatedAt":"2026-12-29T16:03:04.995Z","headHash":"4e7555d8c591d58e938ffe3f7705e7b4a5be195297cc893eae74aaca4776779b","deadline":"2035-12-27T16:03:04.995Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2026-12-29T16:03:04.995Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7aae-74e6-b26a-5fdbd99e7371', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.006+00', 'deploy', NULL, NULL, NULL, 'Condition does not hold 1', '{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '8707262e26ec16eea36f82040a6b879ef60ae70bf7a0b3d9ffa499def5df8fa9', 0, 0, 'pending', '2026-12-29 16:03:05.006+00', '2035-12-27 16:03:05.006+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2050bc43-16f7-4bac-830c-cfe6ae37a43d","at":"2026-12-29T16:03:05.006Z"}],"createdAt":"2026-12-29T16:03:05.006Z","updatedAt":"2026-12-29T16:03:05.006Z","headHash":"8707262e26ec16eea36f82040a6b879ef60ae70bf7a0b3d9ffa499def5df8fa9","deadline":"2035-12-27T16:03:05.006Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', 'user:ann@example.com', 1, true, '2026-12-29 16:03:05.013+00', 'deploy', NULL, NULL, NULL, 'Own request 1', '{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'ee84bc459009b1ff7127083316b1e1525120ba7f37614c6333e642288b32c23c', 0, 0, 'approved', '2026-12-29 16:03:05.02+00', NULL, '2026-12-29 16:03:05.02+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.020Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ebb4af56-37ea-48ef-b7c0-94161988ea7d","at":"2026-12-29T16:03:05.013Z"},{"id":"b018dca8-6f65-462d-a3a5-3f7f02e05405","at":"2026-12-29T16:03:05.020Z"}],"createdAt":"2026-12-29T16:03:05.013Z","updatedAt":"2026-12-29T16:03:05.020Z","headHash":"ee84bc459009b1ff7127083316b1e1525120ba7f37614c6333e642288b32c23c","deadline":"2035-12-27T16:03:05.013Z","decision":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.020Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.027+00', 'deploy', NULL, NULL, NULL, 'Somebody was reminded 1', '{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'e7b74d6f806ad879f3ddba0cde889bc5a7095e596529523f4ec6fd15fa4397de', 0, 0, 'pending', '2026-12-29 16:03:05.036+00', '2035-12-27 16:03:05.027+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"nudges":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":"2026-12-29T16:03:05.036Z","keys":[],"recentCommands":[{"id":"ceb5fd92-d10d-42d1-a99b-882ce9bd0b03","at":"2026-12-29T16:03:05.027Z"},{"id":"fe126163-a9ef-44e2-a374-bc793a0218d1","at":"2026-12-29T16:03:05.036Z"}],"createdAt":"2026-12-29T16:03:05.027Z","updatedAt":"2026-12-29T16:03:05.036Z","headHash":"e7b74d6f806ad879f3ddba0cde889bc5a7095e596529523f4ec6fd15fa4397de","deadline":"2035-12-27T16:03:05.027Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.086+00', 'deploy', NULL, NULL, NULL, 'Told a program 1', '{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"}', NULL, 3, '6931c3b47c30867914091bc55e04270e9820b021501d691a62ff1640d78a12d9', 0, 0, 'approved', '2026-12-29 16:03:05.093+00', NULL, '2026-12-29 16:03:05.093+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.093Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2e4e9de2-cfc6-487a-9a67-ad26c2b44ea1","at":"2026-12-29T16:03:05.086Z"},{"id":"a82f720e-8779-4f00-94ff-09310d96484e","at":"2026-12-29T16:03:05.093Z"}],"createdAt":"2026-12-29T16:03:05.086Z","updatedAt":"2026-12-29T16:03:05.093Z","headHash":"6931c3b47c30867914091bc55e04270e9820b021501d691a62ff1640d78a12d9","deadline":"2035-12-27T16:03:05.086Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.093Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.047+00', 'deploy', NULL, NULL, NULL, 'Away 1', '{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '41f96d9d4bfe4259446b956bae351d73b70885ae56f9aa9af604308b6024dad1', 0, 0, 'pending', '2026-12-29 16:03:05.047+00', '2035-12-27 16:03:05.047+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"at":"2026-12-29T16:03:05.047Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e6c2c22e-6c7c-4626-a490-a7c7fa8e943d","at":"2026-12-29T16:03:05.047Z"}],"createdAt":"2026-12-29T16:03:05.047Z","updatedAt":"2026-12-29T16:03:05.047Z","headHash":"41f96d9d4bfe4259446b956bae351d73b70885ae56f9aa9af604308b6024dad1","deadline":"2035-12-27T16:03:05.047Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', 'user:jürgen@example.com', 1, false, '2026-12-29 16:03:05.06+00', 'deploy', NULL, NULL, NULL, 'Long words 1', '{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'a509d5035511360a2bf0cd1b34a8c4e8e55799e3003dcc055052ec135e6f0b0d', 0, 0, 'approved', '2026-12-29 16:03:05.076+00', NULL, '2026-12-29 16:03:05.076+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.068Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.076Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c69fb076-565a-48a0-9e5b-0ce1f7133ede","at":"2026-12-29T16:03:05.060Z"},{"id":"3749ae00-c9e1-479f-902b-cda710c4f81c","at":"2026-12-29T16:03:05.068Z"},{"id":"63d8fc80-cbe5-42c6-9fc1-80e920b0d534","at":"2026-12-29T16:03:05.076Z"}],"createdAt":"2026-12-29T16:03:05.060Z","updatedAt":"2026-12-29T16:03:05.076Z","headHash":"a509d5035511360a2bf0cd1b34a8c4e8e55799e3003dcc055052ec135e6f0b0d","deadline":"2035-12-27T16:03:05.060Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.076Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.102+00', 'deploy', NULL, NULL, NULL, 'Program is gone 1', '{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"}', NULL, 3, 'c0000daf962ddcc8fb5113b9fd0419a6f64c0897ab1192737467a6324e7d324d', 0, 0, 'approved', '2026-12-29 16:03:05.111+00', NULL, '2026-12-29 16:03:05.111+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.111Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"a4fb8a45-481c-481c-b2a6-0ffc9a011f58","at":"2026-12-29T16:03:05.102Z"},{"id":"b7fb0b36-b54f-41a6-8176-3eeaa583d8a6","at":"2026-12-29T16:03:05.111Z"}],"createdAt":"2026-12-29T16:03:05.102Z","updatedAt":"2026-12-29T16:03:05.111Z","headHash":"c0000daf962ddcc8fb5113b9fd0419a6f64c0897ab1192737467a6324e7d324d","deadline":"2035-12-27T16:03:05.102Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.111Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.147+00', 'deploy', NULL, NULL, NULL, 'Program has no time 1', '{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"}', NULL, 3, 'ee9225779101360699439be762dec77b37883197e239dfff6ed99689efa94397', 0, 0, 'approved', '2026-12-29 16:03:05.16+00', NULL, '2026-12-29 16:03:05.16+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.160Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"499fd4ae-1c87-4497-8587-207646b9ee19","at":"2026-12-29T16:03:05.147Z"},{"id":"516f6fd8-6d52-43ef-a74c-cef89dac7e15","at":"2026-12-29T16:03:05.160Z"}],"createdAt":"2026-12-29T16:03:05.147Z","updatedAt":"2026-12-29T16:03:05.160Z","headHash":"ee9225779101360699439be762dec77b37883197e239dfff6ed99689efa94397","deadline":"2035-12-27T16:03:05.147Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.160Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.358+00', 'deploy', 'create-1', 'a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf', NULL, 'Repeated 1', '{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Once","channel":"api","at":"2026-12-29T16:03:05.420Z"}]', 3, '4c17f08cbda6ae9bc9ce054244a8c35158d2c3980cbdec7148d096a8345e41c2', 0, 0, 'pending', '2026-12-29 16:03:05.42+00', '2035-12-27 16:03:05.358+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.406Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"}],"recentCommands":[{"id":"42f9c3e4-f839-4835-9d05-ac997519dc9e","at":"2026-12-29T16:03:05.358Z"},{"id":"297ad3c3-fce5-4188-ba04-39473dde805c","at":"2026-12-29T16:03:05.406Z"},{"id":"28911904-f76e-45fe-bf02-7307d68ad087","at":"2026-12-29T16:03:05.420Z"}],"createdAt":"2026-12-29T16:03:05.358Z","updatedAt":"2026-12-29T16:03:05.420Z","headHash":"4c17f08cbda6ae9bc9ce054244a8c35158d2c3980cbdec7148d096a8345e41c2","deadline":"2035-12-27T16:03:05.358Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.438+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:cf72c30777fee3d88995fa393f946601bd490a165b6dcbcaada1c3f99371d7dd","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, 'fe43426e6c84103ce2d2f13b8e188d1555107abd7ddb4014c1fddb7f9ebfd123', 0, 0, 'rejected', '2026-12-29 16:03:05.473+00', NULL, '2026-12-29 16:03:05.448+00', 'rejected', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.448Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7de9424a-59ff-4410-bdd8-edd4863a9d33","at":"2026-12-29T16:03:05.438Z"},{"id":"9530221e-a92a-487b-8999-84c22fdba34c","at":"2026-12-29T16:03:05.448Z"},{"id":"8a48c5a3-41c5-4255-9041-02af46f2ad34","at":"2026-12-29T16:03:05.473Z"}],"createdAt":"2026-12-29T16:03:05.438Z","updatedAt":"2026-12-29T16:03:05.473Z","headHash":"fe43426e6c84103ce2d2f13b8e188d1555107abd7ddb4014c1fddb7f9ebfd123","deadline":"2035-12-27T16:03:05.438Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.448Z"},"erased":true}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', 'user:agent', 1, false, '2026-12-29 16:03:05.559+00', NULL, NULL, NULL, NULL, 'Allowance is active 1', '{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 5, 'fca62022bb73555ec7b95458e4c8de4d0f1d0e47a5c2676eaf234a43ea5189da', 0, 0, 'approved', '2026-12-29 16:03:05.722+00', NULL, '2026-12-29 16:03:05.598+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.598Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e0ccb836-35cf-4c50-a0ea-89ae4203aa2d","at":"2026-12-29T16:03:05.559Z"},{"id":"448d1f3a-4d8d-4027-8c05-f9dc14226ab4","at":"2026-12-29T16:03:05.598Z"},{"id":"a55e8ad3-da04-4965-b82a-2a04d00772ef","at":"2026-12-29T16:03:05.675Z"},{"id":"a116e584-1283-4cae-ad3b-fe56138efb5f","at":"2026-12-29T16:03:05.722Z"}],"createdAt":"2026-12-29T16:03:05.559Z","updatedAt":"2026-12-29T16:03:05.722Z","headHash":"fca62022bb73555ec7b95458e4c8de4d0f1d0e47a5c2676eaf234a43ea5189da","deadline":"2035-12-27T16:03:05.559Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.598Z"},"erased":false,"allowance":{"call":"623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83","uses":5,"forMs":86400000,"until":"2026-12-30T16:03:05.598Z","used":[{"approval":"01a2c28a-7d17-7011-ae7b-f3c374ed2308","at":"2026-12-29T16:03:05.675Z"},{"approval":"01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb","at":"2026-12-29T16:03:05.722Z"}]}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7d17-7011-ae7b-f3c374ed2308', 'user:agent', 1, false, '2026-12-29 16:03:05.694+00', NULL, NULL, NULL, NULL, 'Covered 1', '{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '60c8eb21729359ca675b4d92c46a4b142c020e2a34a56874e4ab93e1d7b67e12', 0, 0, 'approved', '2026-12-29 16:03:05.694+00', NULL, '2026-12-29 16:03:05.694+00', 'approved', 'allowance', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7d7c5e82-9978-40e7-b9a6-bb79c94c46b7","at":"2026-12-29T16:03:05.694Z"}],"createdAt":"2026-12-29T16:03:05.694Z","updatedAt":"2026-12-29T16:03:05.694Z","headHash":"60c8eb21729359ca675b4d92c46a4b142c020e2a34a56874e4ab93e1d7b67e12","deadline":"2035-12-27T16:03:05.694Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.694Z","allowance":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', 'user:agent', 1, false, '2026-12-29 16:03:05.727+00', NULL, NULL, NULL, NULL, 'Covered and revoked 1', '{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f168eb0f36b2e90468e96e8a4bfe08aad674b95f12fee77e6e9956ce902a4e59', 0, 0, 'approved', '2026-12-29 16:03:05.753+00', NULL, '2026-12-29 16:03:05.727+00', 'approved', 'allowance', '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e3b9c85d-98a0-4f22-932e-37739fa6f3af","at":"2026-12-29T16:03:05.727Z"},{"id":"9cc63fff-e515-49ad-9d6f-f325711965a1","at":"2026-12-29T16:03:05.753Z"}],"createdAt":"2026-12-29T16:03:05.727Z","updatedAt":"2026-12-29T16:03:05.753Z","headHash":"f168eb0f36b2e90468e96e8a4bfe08aad674b95f12fee77e6e9956ce902a4e59","deadline":"2035-12-27T16:03:05.727Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.727Z","allowance":"01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc"},"erased":false,"revocation":{"by":"user:agent","reason":"Wrong file","at":"2026-12-29T16:03:05.753Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', 'user:agent', 1, false, '2026-12-29 16:03:05.767+00', NULL, NULL, NULL, NULL, 'Allowance ended by a revocation 1', '{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:agent","text":"After the revocation","channel":"api","at":"2026-12-29T16:03:05.806Z"}]', 6, '60e8ef72445ea0cf339d14478b17de6a2493f51680419f9feacef5bf315b2c09', 0, 0, 'approved', '2026-12-29 16:03:05.806+00', NULL, '2026-12-29 16:03:05.774+00', 'approved', 'votes', '{"version":6,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.774Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2a130524-7d2d-40e2-a361-7c600f4daeba","at":"2026-12-29T16:03:05.767Z"},{"id":"a26a8e57-23e9-4393-a128-339ce6ba6515","at":"2026-12-29T16:03:05.774Z"},{"id":"9049c440-24fc-4532-be74-f3406efa7b35","at":"2026-12-29T16:03:05.793Z"},{"id":"8b3b0b7f-3e7e-465e-a723-040cc189705b","at":"2026-12-29T16:03:05.806Z"}],"createdAt":"2026-12-29T16:03:05.767Z","updatedAt":"2026-12-29T16:03:05.806Z","headHash":"60e8ef72445ea0cf339d14478b17de6a2493f51680419f9feacef5bf315b2c09","deadline":"2035-12-27T16:03:05.767Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.774Z"},"erased":false,"allowance":{"call":"98bd540312b876713c225bec2bfc834493928289db1945861dde9baa2f404c33","uses":5,"forMs":86400000,"until":"2026-12-29T16:03:05.793Z","used":[],"ended":"revocation"},"revocation":{"by":"user:bob@example.com","reason":"Too broad","at":"2026-12-29T16:03:05.793Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', 'user:agent', 1, false, '2026-12-29 16:03:05.813+00', NULL, NULL, NULL, NULL, 'Rejected by a rule 1', '{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '94abacdecb1c266304bbac88e3d11ea17ec7007c601b4ee6e97a0091e97d43da', 0, 0, 'rejected', '2026-12-29 16:03:05.813+00', NULL, '2026-12-29 16:03:05.813+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ce8697d4-cf1f-491f-8988-2f6a722c3c43","at":"2026-12-29T16:03:05.813Z"}],"createdAt":"2026-12-29T16:03:05.813Z","updatedAt":"2026-12-29T16:03:05.813Z","headHash":"94abacdecb1c266304bbac88e3d11ea17ec7007c601b4ee6e97a0091e97d43da","deadline":"2035-12-27T16:03:05.813Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null,"at":"2026-12-29T16:03:05.813Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', 'user:agent', 1, false, '2026-12-29 16:03:05.822+00', NULL, NULL, NULL, NULL, 'Needs the conditional stage 1', '{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'b7614090480d2e38f0badb1c13cf4b5b0e975a2ff1fa25122344e90f9b86be7d', 1, 0, 'pending', '2026-12-29 16:03:05.828+00', '2035-12-27 16:03:05.822+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.828Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1201e098-4637-4e6b-896c-ddbf9d2f18a1","at":"2026-12-29T16:03:05.822Z"},{"id":"011d3c79-edd7-4fdd-b7a8-ecc7ec78eed5","at":"2026-12-29T16:03:05.828Z"}],"createdAt":"2026-12-29T16:03:05.822Z","updatedAt":"2026-12-29T16:03:05.828Z","headHash":"b7614090480d2e38f0badb1c13cf4b5b0e975a2ff1fa25122344e90f9b86be7d","deadline":"2035-12-27T16:03:05.822Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.844+00', 'deploy', NULL, NULL, NULL, 'Expired 1', '{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '384b11ccd9fb257069463662ecc4368a45806ca836ce60c4dd67226e1b131bf0', 0, 0, 'approved', '2026-12-29 16:03:05.851+00', NULL, '2026-12-29 16:03:05.851+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.851Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"54e4b83c-a0f1-4500-9cf0-ac656f9bcae2","at":"2026-12-29T16:03:05.844Z"},{"id":"24e0e0b6-0316-4f6f-8b21-71f207d09198","at":"2026-12-29T16:03:05.851Z"}],"createdAt":"2026-12-29T16:03:05.844Z","updatedAt":"2026-12-29T16:03:05.851Z","headHash":"384b11ccd9fb257069463662ecc4368a45806ca836ce60c4dd67226e1b131bf0","deadline":"2035-12-27T16:03:05.844Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.851Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.858+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 5, '5a6836b00557561b0cba30040f90b5bd9461e375f20ca4e9c9e7914b9b20c0ab', 0, 0, 'approved', '2026-12-29 16:03:05.884+00', NULL, '2026-12-29 16:03:05.864+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:05.864Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ea98da3e-70e0-4782-913e-cda9c57836ea","at":"2026-12-29T16:03:05.858Z"},{"id":"0955bb16-6f84-4ba9-8413-318bc77a5fa7","at":"2026-12-29T16:03:05.864Z"},{"id":"920c468f-5065-485d-884a-7dccaadd62c0","at":"2026-12-29T16:03:05.874Z"},{"id":"a21af455-aa08-4701-9fb2-9ed139c99ee9","at":"2026-12-29T16:03:05.884Z"}],"createdAt":"2026-12-29T16:03:05.858Z","updatedAt":"2026-12-29T16:03:05.884Z","headHash":"5a6836b00557561b0cba30040f90b5bd9461e375f20ca4e9c9e7914b9b20c0ab","deadline":"2035-12-27T16:03:05.858Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.864Z"},"erased":true,"revocation":{"by":"user:ann@example.com","reason":null,"at":"2026-12-29T16:03:05.874Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', 'user:ann@example.com', 1, false, '2026-12-29 16:03:05.91+00', 'deploy', NULL, NULL, NULL, 'Approved with a local account 1', '{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '51a5734d5eb6307afa5c94bdd6bf22b70eb8f4bb5f0cc1a8306b7c9b04b46912', 0, 0, 'approved', '2026-12-29 16:03:05.933+00', NULL, '2026-12-29 16:03:05.933+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"channel":"web","at":"2026-12-29T16:03:05.933Z","person":"01a2c28a-5b82-740b-ad6d-aa3d0004b88a","invitedBy":"user:oliver"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"23bcda7d-5d09-4ab3-b3fb-28b3a6e1bd6d","at":"2026-12-29T16:03:05.910Z"},{"id":"44a25802-d56a-4910-b83c-49d8c0be3331","at":"2026-12-29T16:03:05.933Z"}],"createdAt":"2026-12-29T16:03:05.910Z","updatedAt":"2026-12-29T16:03:05.933Z","headHash":"51a5734d5eb6307afa5c94bdd6bf22b70eb8f4bb5f0cc1a8306b7c9b04b46912","deadline":"2035-12-27T16:03:05.910Z","decision":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:05.933Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', 'service:shop-deploy', 1, false, '2026-12-29 16:03:05.994+00', 'deploy', NULL, NULL, NULL, 'Workload waits 1', '{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'cb8749de62c9b3d7d58f3edfe37410e64dd727306dc26fc82311e1f5ba0795aa', 0, 0, 'pending', '2026-12-29 16:03:05.994+00', '2035-12-27 16:03:05.994+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3e144589-b0a6-44c4-8b69-efd8b17bdeb9","at":"2026-12-29T16:03:05.994Z"}],"createdAt":"2026-12-29T16:03:05.994Z","updatedAt":"2026-12-29T16:03:05.994Z","headHash":"cb8749de62c9b3d7d58f3edfe37410e64dd727306dc26fc82311e1f5ba0795aa","deadline":"2035-12-27T16:03:05.994Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', 'service:shop-deploy', 1, false, '2026-12-29 16:03:06.005+00', 'deploy', 'b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d job-1', 'a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409', NULL, 'Workload succeeded 1', '{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '5c4dcea83cd8c80ed978852fc41d30458230aed2f62e898f8315ff5dea2df26d', 0, 0, 'approved', '2026-12-29 16:03:06.064+00', NULL, '2026-12-29 16:03:06.012+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:06.012Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"}],"recentCommands":[{"id":"7228965d-31d9-449d-999e-74fd9f9d7f5e","at":"2026-12-29T16:03:06.005Z"},{"id":"d73ff5fc-4d7b-4167-a5b8-6dae7483fa79","at":"2026-12-29T16:03:06.012Z"},{"id":"42b94838-8192-44e1-ba9b-1f59c0638375","at":"2026-12-29T16:03:06.064Z"}],"createdAt":"2026-12-29T16:03:06.005Z","updatedAt":"2026-12-29T16:03:06.064Z","headHash":"5c4dcea83cd8c80ed978852fc41d30458230aed2f62e898f8315ff5dea2df26d","deadline":"2035-12-27T16:03:06.005Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:06.012Z"},"erased":false,"result":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711","at":"2026-12-29T16:03:06.064Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', 'user:ann@example.com', 1, false, '2026-12-29 16:03:06.115+00', 'deploy', NULL, NULL, NULL, 'One of two has chosen an amount 1', '{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '92e44460fc21ffa7dd0718b0e36e2fc347b095667f0f5eab1ab5b9115c06ea7b', 0, 0, 'pending', '2026-12-29 16:03:06.122+00', '2035-12-27 16:03:06.115+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:06.122Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"81769b92-c615-42fe-ab8b-947307c22f63","at":"2026-12-29T16:03:06.115Z"},{"id":"e4c4a8e5-b01f-4a96-9593-a63c497ba621","at":"2026-12-29T16:03:06.122Z"}],"createdAt":"2026-12-29T16:03:06.115Z","updatedAt":"2026-12-29T16:03:06.122Z","headHash":"92e44460fc21ffa7dd0718b0e36e2fc347b095667f0f5eab1ab5b9115c06ea7b","deadline":"2035-12-27T16:03:06.115Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', 'user:oliver', 1, false, '2026-12-29 16:03:20.775+00', NULL, NULL, NULL, NULL, 'Create policy applied', '{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '0296e9d592b0957c4008c5e25ae32b99b4b887bb8adfee0a6f4d68e9ab37252c', 0, 0, 'approved', '2026-12-29 16:03:21+00', NULL, '2026-12-29 16:03:21+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:21.000Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"25252a61-746d-47f2-90a7-30120f9446fe","at":"2026-12-29T16:03:20.775Z"},{"id":"02ea3d79-60fa-4930-a64a-a26021656316","at":"2026-12-29T16:03:21.000Z"}],"createdAt":"2026-12-29T16:03:20.775Z","updatedAt":"2026-12-29T16:03:21.000Z","headHash":"0296e9d592b0957c4008c5e25ae32b99b4b887bb8adfee0a6f4d68e9ab37252c","deadline":"2027-01-01T16:03:20.775Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:21.000Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', 'user:oliver', 1, false, '2026-12-29 16:03:20.912+00', NULL, NULL, NULL, NULL, 'Create policy approved', '{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '053d08fc722e03128afbee51e02ed895098d7daf8c75feed960203bb482223dd', 0, 0, 'approved', '2026-12-29 16:03:21.026+00', NULL, '2026-12-29 16:03:21.026+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-29T16:03:21.026Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"32caf0dd-92f8-46e2-aaaf-b6b109d1923a","at":"2026-12-29T16:03:20.912Z"},{"id":"7ee16df4-629d-41b8-809e-a8464fb5be8e","at":"2026-12-29T16:03:21.026Z"}],"createdAt":"2026-12-29T16:03:20.912Z","updatedAt":"2026-12-29T16:03:21.026Z","headHash":"053d08fc722e03128afbee51e02ed895098d7daf8c75feed960203bb482223dd","deadline":"2027-01-01T16:03:20.912Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-29T16:03:21.026Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', 'user:oliver', 1, false, '2026-12-29 16:03:20.957+00', NULL, NULL, NULL, NULL, 'Create policy pending', '{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811"},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'd349fa314e786e94ef4ae56fdc7557f211b7c9ce5a2f2c531da3de32dca0145f', 0, 0, 'pending', '2026-12-29 16:03:20.957+00', '2027-01-01 16:03:20.957+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3c7c67cc-f99f-4812-b86e-478b782749c3","at":"2026-12-29T16:03:20.957Z"}],"createdAt":"2026-12-29T16:03:20.957Z","updatedAt":"2026-12-29T16:03:20.957Z","headHash":"d349fa314e786e94ef4ae56fdc7557f211b7c9ce5a2f2c531da3de32dca0145f","deadline":"2027-01-01T16:03:20.957Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', 'user:late', 1, false, '2026-12-29 16:03:25.809+00', NULL, NULL, NULL, NULL, 'Overdue', '{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '8bd16b1daa64d1fd46eafb06df779ab8b3a12def24fbeaa5c375591e5ce02b45', 0, 0, 'pending', '2026-12-29 16:03:25.809+00', '2026-12-29 16:03:28.809+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f00a2516-5286-4be7-a233-ac426fab117c","at":"2026-12-29T16:03:25.809Z"}],"createdAt":"2026-12-29T16:03:25.809Z","updatedAt":"2026-12-29T16:03:25.809Z","headHash":"8bd16b1daa64d1fd46eafb06df779ab8b3a12def24fbeaa5c375591e5ce02b45","deadline":"2026-12-29T16:03:28.809Z","decision":null,"erased":false}', NULL);


--
-- Data for Name: approval_search; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search VALUES ('01a2c28a-76db-79e8-8849-f2dc93515ed4', '''1'' ''10'' ''a'' ''ann@example.com'' ''deploy'' ''grosse:10'' ''job-1'' ''markdown*'' ''payments'' ''quoted"'' ''some'' ''team:payments'' ''waits'' ''μm'' ''日本'' ''本''');
INSERT INTO public.approval_search VALUES ('01a2c28a-771c-7a57-9fd4-7fe42d864e59', '''1'' ''ci'' ''deploy'' ''ever'' ''for'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7729-79ae-b492-1e539fe28282', '''1'' ''ann@example.com'' ''anybody'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', '''1'' ''ann@example.com'' ''anybody'' ''approved'' ''deploy'' ''has''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', '''1'' ''approved'' ''deploy'' ''inputs'' ''jurgen@example.com'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', '''1'' ''ann@example.com'' ''deploy'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', '''1'' ''ann@example.com'' ''deploy'' ''of'' ''one'' ''rejections'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', '''1'' ''ann@example.com'' ''back'' ''deploy'' ''taken'' ''vote''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', '''1'' ''again'' ''ann@example.com'' ''deploy'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', '''1'' ''ann@example.com'' ''delegated'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', '''1'' ''ann@example.com'' ''delegate'' ''deploy'' ''has'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', '''1'' ''ann@example.com'' ''delegation'' ''deploy'' ''ended''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', '''1'' ''ann@example.com'' ''delegated'' ''deploy'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', '''1'' ''ann@example.com'' ''deploy'' ''discussed''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', '''1'' ''deploy'' ''is'' ''jurgen@example.com'' ''open'' ''second'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', '''1'' ''approved'' ''both'' ''deploy'' ''jurgen@example.com'' ''stages''');
INSERT INTO public.approval_search VALUES ('01a2c28a-79b0-714a-a6cc-51087be31e8a', '''1'' ''ann@example.com'' ''deploy'' ''out'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2c28a-79ba-7dd5-aeda-16c5847c400c', '''1'' ''ann@example.com'' ''approved'' ''by'' ''deploy'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2c28a-79c8-7ee5-9dc4-862503a51fde', '''1'' ''ann@example.com'' ''deploy'' ''escalated,'' ''out'' ''reminded,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', '''1'' ''ann@example.com'' ''by'' ''deploy'' ''escalated'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', '''1'' ''and'' ''ann@example.com'' ''deploy'' ''of'' ''out'' ''reach'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', '''1'' ''ann@example.com'' ''because'' ''deploy'' ''escalated'' ''of'' ''out'' ''reach''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7a16-749f-8a83-6032bc4b97f3', '''1'' ''ann@example.com'' ''deploy'' ''withdrawn''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7a2d-7448-bd08-4e0b0e0db92c', '''1'' ''an'' ''by'' ''ci'' ''deploy'' ''operator'' ''stopped''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7a42-703a-869c-5b358c37ef4b', '''1'' ''ann@example.com'' ''deploy'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7a75-721d-a3ba-569d5572c593', '''1'' ''ann@example.com'' ''deploy'' ''no'' ''overridden,''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7aa3-79de-8f48-d0a0c8b3cb70', '''1'' ''ann@example.com'' ''approved'' ''by'' ''condition'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7aae-74e6-b26a-5fdbd99e7371', '''1'' ''ann@example.com'' ''condition'' ''deploy'' ''does'' ''hold'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', '''1'' ''ann@example.com'' ''deploy'' ''own'' ''request''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', '''1'' ''ann@example.com'' ''deploy'' ''reminded'' ''somebody'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', '''1'' ''ann@example.com'' ''away'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', '''1'' ''deploy'' ''jurgen@example.com'' ''long'' ''words''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''program'' ''told''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', '''1'' ''ann@example.com'' ''deploy'' ''gone'' ''is'' ''program''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', '''1'' ''ann@example.com'' ''deploy'' ''has'' ''no'' ''program'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', '''1'' ''ann@example.com'' ''deploy'' ''repeated''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', '''1'' ''active'' ''agent'' ''allowance'' ''files'' ''is''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7d17-7011-ae7b-f3c374ed2308', '''1'' ''agent'' ''covered'' ''files''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7d6f-7a95-a91f-4b0679b7bbdb', '''1'' ''agent'' ''and'' ''covered'' ''files'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', '''1'' ''a'' ''agent'' ''allowance'' ''by'' ''ended'' ''files'' ''revocation''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7dd5-7f0f-9ac8-e1046b6da3bd', '''1'' ''a'' ''agent'' ''by'' ''files'' ''rejected'' ''rule''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', '''1'' ''agent'' ''conditional'' ''files'' ''needs'' ''stage'' ''the''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', '''1'' ''ann@example.com'' ''deploy'' ''expired''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', '''1'' ''a'' ''account'' ''ann@example.com'' ''approved'' ''deploy'' ''local'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''waits'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''succeeded'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', '''1'' ''ci'' ''deploy'' ''failed''');
INSERT INTO public.approval_search VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', '''1'' ''amount'' ''an'' ''ann@example.com'' ''chosen'' ''deploy'' ''has'' ''of'' ''one'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', '''applied'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', '''approved'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', '''create'' ''oliver'' ''pending'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', '''late'' ''overdue''');


--
-- Data for Name: approval_search_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search_version VALUES (4);


--
-- Data for Name: approval_votes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_votes VALUES ('01a2c28a-773b-757c-9e34-9ba490095626', '2026-12-29 16:03:04.134+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', '2026-12-29 16:03:04.224+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7794-7ff9-8df5-ea548174dfe1', '2026-12-29 16:03:04.267+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7809-7378-84f7-6b11fbbeefec', '2026-12-29 16:03:04.351+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', '2026-12-29 16:03:04.385+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7832-772c-8a8d-c3abe01f03c6', '2026-12-29 16:03:04.394+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', '2026-12-29 16:03:04.475+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', '2026-12-29 16:03:04.493+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', '2026-12-29 16:03:04.521+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', '2026-12-29 16:03:04.528+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', '2026-12-29 16:03:04.599+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', '2026-12-29 16:03:04.625+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', '2026-12-29 16:03:04.647+00', 'user:dave', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', '2026-12-29 16:03:04.656+00', 'user:jürgen@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', '2026-12-29 16:03:04.708+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', '2026-12-29 16:03:04.723+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', '2026-12-29 16:03:04.732+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-798d-771d-a7ef-a65da403a3a4', '2026-12-29 16:03:04.742+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-79ec-7056-a6f3-70127b9fc5fa', '2026-12-29 16:03:04.824+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', '2026-12-29 16:03:04.841+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7ab5-7311-b4ec-8f8e8389f9c2', '2026-12-29 16:03:05.02+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', '2026-12-29 16:03:05.047+00', 'user:away@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', '2026-12-29 16:03:05.068+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7ae4-7044-b406-bd92696a1ef7', '2026-12-29 16:03:05.076+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7afe-77b6-8d64-bb94223dcef3', '2026-12-29 16:03:05.093+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7b0d-7b8a-81a2-d8a100652fc6', '2026-12-29 16:03:05.111+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7b1e-7ecd-9a32-36217d4e4f55', '2026-12-29 16:03:05.16+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', '2026-12-29 16:03:05.406+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7c5e-7402-b2c9-c5d29ab966fa', '2026-12-29 16:03:05.448+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', '2026-12-29 16:03:05.598+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7da6-752d-a634-9f4f9382dadc', '2026-12-29 16:03:05.774+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', '2026-12-29 16:03:05.828+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7df4-7647-aaf3-edefa73f5a4e', '2026-12-29 16:03:05.851+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7e02-7843-b372-1c7f86cf6a31', '2026-12-29 16:03:05.864+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7e36-750e-865a-3d4a0f04a94a', '2026-12-29 16:03:05.933+00', 'user:local@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', '2026-12-29 16:03:05.994+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', '2026-12-29 16:03:06.005+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', '2026-12-29 16:03:06.012+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7edc-763d-80d8-9b0b5cf36969', '2026-12-29 16:03:06.092+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', '2026-12-29 16:03:06.122+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-b820-7bfb-a41d-12ceceb6e93c', '2026-12-29 16:03:21+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2c28a-b8c1-77d0-9ee6-6387c5dea028', '2026-12-29 16:03:21.026+00', 'user:carol@example.com', 'approve');


--
-- Data for Name: approval_wakeups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_wakeups VALUES ('01a2c28a-76db-79e8-8849-f2dc93515ed4', '2035-12-27 16:03:04.027+00', 2, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7729-79ae-b492-1e539fe28282', '2035-12-27 16:03:04.105+00', 2, 20);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-785b-789b-8425-ca341eb4fbe8', '2035-12-27 16:03:04.411+00', 2, 18);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7886-7245-bd40-b0676f210f0e', '2035-12-27 16:03:04.454+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-78a2-7619-b9a3-094805fd56f2', '2035-12-27 16:03:04.482+00', 2, 28);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-78c1-72cd-9fc8-10938a4fa133', '2035-12-27 16:03:04.514+00', 2, 17);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-78de-7251-8830-107c08e399ae', '2035-12-27 16:03:04.542+00', 2, 12);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7923-7725-817a-ed1a6f19de1c', '2035-12-27 16:03:04.611+00', 2, 10);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-795b-796d-841a-b38e9fab6d95', '2035-12-27 16:03:04.668+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7977-7a16-8719-23efd7d28139', '2035-12-27 16:03:04.695+00', 2, 21);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7a01-7433-8d79-d25e34371e61', '2035-12-27 16:03:04.833+00', 2, 7);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7aae-74e6-b26a-5fdbd99e7371', '2035-12-27 16:03:05.006+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7ac2-7825-99a3-8158bd32191c', '2035-12-27 16:03:05.027+00', 2, 8);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7ad7-7d43-b65f-f6da0967925f', '2035-12-27 16:03:05.047+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', '2035-12-27 16:03:03.799+00', 0, 11);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-79df-76f2-9ab7-55055c00ac31', '2035-12-27 16:03:04.799+00', 2, 11);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7be0-77fd-bb27-5ab0ec7a6ad0', '2035-12-27 16:03:05.358+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7cd6-7ec7-bb25-e2a2cc4485bc', '2026-12-30 16:03:05.598+00', 3, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7dde-7109-935b-b763814b7259', '2035-12-27 16:03:05.822+00', 2, 23);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7e8a-7bcb-bf38-9c5bab3b7c87', '2035-12-27 16:03:05.994+00', 2, 19);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-7f03-7a42-9468-d9dbf1a869d7', '2035-12-27 16:03:06.115+00', 2, 5);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-b8e8-7919-b9d8-75f290cb2e99', '2027-01-01 16:03:20.957+00', 2, 19);
INSERT INTO public.approval_wakeups VALUES ('01a2c28a-cbf1-719e-9cd0-49446136c626', '2026-12-29 16:03:28.809+00', 2, 26);


--
-- Data for Name: audit_roots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit_roots VALUES (1, 'eyJhbGciOiJFUzI1NiIsImtpZCI6InFVTFJaR2NseVF0MnJ1SDh2VUxCdXk0SW9IYVVnUnNpSFVURWw3X3AtdUkifQ.eyJudW1iZXIiOjEsImF0IjoiMjAyNi0xMi0yOVQxNjowMjo0My43ODRaIiwicG9zaXRpb24iOjAsImFwcHJvdmFscyI6MCwicm9vdCI6ImUzYjBjNDQyOThmYzFjMTQ5YWZiZjRjODk5NmZiOTI0MjdhZTQxZTQ2NDliOTM0Y2E0OTU5OTFiNzg1MmI4NTUiLCJwcmV2aW91cyI6bnVsbH0.HjF1H_dfulbaCs9YvUlpeJlxhUkFIaPKLiCfFIb9FJPGG-go-KaIiV4NcD44SUdNhX04nnX8qA_QTqxKfXMupA', '[]');


--
-- Data for Name: cluster_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cluster_nodes VALUES ('vm-48552b90', 'http://127.0.0.1:56669', 'akka.tcp://approvals@127.0.0.1:38591', 2540913, 3, 'up', '0.3.0+3a9089de299250751c34fab1ca6b0e08be25d853', '2026-12-29 16:03:16.916717+00', '2026-12-29 16:03:25.632656+00', 1.2, NULL, NULL, '{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29}', 0, 1, 43, '41606e3b250545d9c1bfbae8d1d780f2e1eadb6b80e82d9405866c7a6540ed81');
INSERT INTO public.cluster_nodes VALUES ('vm-8daea7a3', 'http://127.0.0.1:38887', 'akka.tcp://approvals@127.0.0.1:37587', 260224438, 2, 'gone', '0.3.0+3a9089de299250751c34fab1ca6b0e08be25d853', '2026-12-29 16:02:52.364245+00', '2026-12-29 16:03:12.701782+00', 6.1, NULL, NULL, '{}', 0, 0, 43, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-dd835beb', 'http://127.0.0.1:49267', 'akka.tcp://approvals@127.0.0.1:38723', 1180872738, 1, 'gone', '0.3.0+3a9089de299250751c34fab1ca6b0e08be25d853', '2026-12-29 16:02:40.775792+00', '2026-12-29 16:02:47.743394+00', 0.6, NULL, NULL, '{}', 0, 0, 43, NULL);


--
-- Data for Name: collected_decisions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.collected_decisions VALUES ('01a2c28a-7e95-7820-826c-4678c69e80cb', NULL, 'a0fb19a553983ea32675d5b31e8125f9');


--
-- Data for Name: completed_setup; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: confirm_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: data_protection_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.data_protection_keys VALUES ('key-b28a4221-618c-417d-bc01-a841a3a13fed', '<key id="b28a4221-618c-417d-bc01-a841a3a13fed" version="1"><creationDate>2026-12-29T16:02:38.9440485Z</creationDate><activationDate>2026-12-29T16:02:38.9440485Z</activationDate><expirationDate>2027-03-29T16:02:38.9440485Z</expirationDate><descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60"><descriptor><encryption algorithm="AES_256_CBC" /><validation algorithm="HMACSHA256" /><masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection"><!-- Warning: the key below is in an unencrypted form. --><value>gUfSaL5x++uBnSBE5kPLpQDplS2wpZHxitGi1ThD8zEIXa4QqBxF/pzqQ5wQPEkNXVZhQf3/CO6/mP2OBUrzIQ==</value></masterKey></descriptor></descriptor></key>', '2026-12-29 16:02:39.103243+00');


--
-- Data for Name: directory_deletions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: directory_groups; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: directory_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: directory_position; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: directory_users; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: disabled_destinations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.disabled_destinations VALUES ('webhook', 'gone', 'The endpoint no longer exists (410).', '2026-12-29 16:03:05.411769+00', 'e82c27f081a75c6fae669cdd8e657498f6b5fe5b3aed4edd6d8e742542edb112');


--
-- Data for Name: ended_sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('2aba539027efa8b17696086059e96ad8e6a684d774376573b207c30adf8a789d', NULL, NULL, NULL, 'service:approvals-server', '2027-01-01 16:02:38.893+00', false);
INSERT INTO public.invitations VALUES ('a67cf0e9a092fa7ce7ffb0930e87004cb772a06e59bbc6e5da7725f9019366db', NULL, NULL, NULL, 'service:approvals-server', '2027-01-01 16:02:50.764+00', false);
INSERT INTO public.invitations VALUES ('9b95fab3667401ebdc50af7c3614960e6b607fee030531634f03c590f2129de0', '01a2c28a-5f44-746f-8958-8e1c777157df', 2, '{group:local-team}', 'user:oliver', '2027-01-01 16:02:57.99+00', false);


--
-- Data for Name: known_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.known_people VALUES ('user:carol@example.com', '{group:security}', 3, '2026-12-29 16:03:20.978+00', false, '2026-12-29 16:03:21.614483+00', NULL, '2026-12-29 16:03:20.978+00');
INSERT INTO public.known_people VALUES ('user:oliver', '{}', 8, '2026-12-29 16:03:20.589+00', false, '2026-12-29 16:03:21.614556+00', NULL, '2026-12-29 16:03:20.589+00');
INSERT INTO public.known_people VALUES ('user:ann@example.com', '{group:platform}', 3, '2026-12-29 16:03:24.299+00', false, '2026-12-29 16:03:24.568882+00', NULL, '2026-12-29 16:03:24.299+00');
INSERT INTO public.known_people VALUES ('user:jürgen@example.com', '{group:sicherheit}', 3, '2026-12-29 16:03:24.434+00', false, '2026-12-29 16:03:24.568971+00', NULL, '2026-12-29 16:03:24.434+00');
INSERT INTO public.known_people VALUES ('user:alice', '{}', 4, '2026-12-29 16:03:24.134+00', false, '2026-12-29 16:03:24.568979+00', NULL, '2026-12-29 16:03:24.134+00');
INSERT INTO public.known_people VALUES ('user:away@example.com', '{}', 2, '2026-12-29 16:03:25.4+00', false, '2026-12-29 16:03:25.566738+00', NULL, '2026-12-29 16:03:25.4+00');
INSERT INTO public.known_people VALUES ('user:bob@example.com', '{group:platform}', 3, '2026-12-29 16:03:25.24+00', false, '2026-12-29 16:03:25.566799+00', NULL, '2026-12-29 16:03:25.24+00');
INSERT INTO public.known_people VALUES ('user:dave', '{}', 2, '2026-12-29 16:03:25.337+00', false, '2026-12-29 16:03:25.566806+00', NULL, '2026-12-29 16:03:25.337+00');
INSERT INTO public.known_people VALUES ('user:agent', '{}', 1, '2026-12-29 16:03:24.914+00', false, '2026-12-29 16:03:25.56681+00', NULL, '2026-12-29 16:03:24.914+00');
INSERT INTO public.known_people VALUES ('user:late', '{}', 1, '2026-12-29 16:03:25.779+00', false, '2026-12-29 16:03:25.788389+00', NULL, '2026-12-29 16:03:25.779+00');


--
-- Data for Name: local_accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.local_accounts VALUES ('01a2c28a-5b82-740b-ad6d-aa3d0004b88a', 'user:local@example.com', 2, '{group:local-team}', 2, 'AQAAAAIAAzRQAAAAEIBOw9bC+El+tX6Mk0kfCD4t3MQXTCqXDweGWPpI2KyyasxAvk/aoSP8WRN06vKYxw==', 'c1f09183-1e3f-4ba2-b4b7-0c27a3ff492a', 0, 'user:oliver', NULL, '2026-12-29 16:02:57.676319+00', 0);
INSERT INTO public.local_accounts VALUES ('01a2c28a-5f44-746f-8958-8e1c777157df', 'user:invited@example.com', 2, '{group:local-team}', 1, NULL, NULL, 0, NULL, NULL, NULL, 0);


--
-- Data for Name: local_groups; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: notification_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notification_reads VALUES ('de8f152f-7422-82f1-886b-595b896cba93', 'user:bob@example.com', '2026-12-29 16:03:11.95+00');
INSERT INTO public.notification_reads VALUES ('56bb2554-5b19-8920-9715-e2cba5e2cc2d', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('10a2c1cd-2539-8989-b928-4b40bd50d7ea', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('d02d6e83-96ee-8734-9ded-8a84a49bf845', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('30bad16f-e885-8796-a521-d070cebd32c1', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('65c16827-5d0d-8e47-8cc7-bc3e94776226', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('e608a469-68c5-81f1-b077-6ddf8dd30c7f', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('0457a3ae-cf27-8912-b639-fa43fc411204', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('98336b5c-fa7b-8de1-8ae4-f26f8c058f5f', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('eba9e2b3-4749-8779-b453-a535ff22d625', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('b9bc9aaa-97e8-8089-a1fd-1c68e826c995', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('7b2af6be-ff89-8270-b126-77977786b00b', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('e0ad15db-8292-8cb8-8632-df27a98c431c', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('90c63e1f-90da-829c-b097-15c6ae864a6a', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('5bcb1913-a92b-8d67-9dcc-0b05978f83fe', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('50233624-dcef-84c3-8103-fbe4824f6318', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('c11a2de5-2623-82bc-b032-8463886b3c44', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('47e271e2-87a6-8ae5-a2e7-876eb68dccba', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');
INSERT INTO public.notification_reads VALUES ('26b8f7f9-aeac-8a41-a32c-310e59439f4d', 'user:carol@example.com', '2026-12-29 16:03:11.989+00');


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('01a2c28a-5b82-740b-ad6d-aa3d0004b88a', NULL, NULL, '2026-12-29 16:02:57.028864+00');
INSERT INTO public.people VALUES ('01a2c28a-5f44-746f-8958-8e1c777157df', NULL, NULL, '2026-12-29 16:02:57.989219+00');


--
-- Data for Name: person_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_names VALUES ('user:local@example.com', '1970-01-01 00:00:00+00', NULL, '01a2c28a-5b82-740b-ad6d-aa3d0004b88a');
INSERT INTO public.person_names VALUES ('user:invited@example.com', '1970-01-01 00:00:00+00', NULL, '01a2c28a-5f44-746f-8958-8e1c777157df');


--
-- Data for Name: person_subjects; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: policy_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_changes VALUES ('files', 1, 1, 'policy-put', '2026-12-29 16:02:56.623+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"K8Keh4JBOgGHUAIzTqHF7A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-29T16:02:56.623Z","payloadHash":"040af5944f759ef7d6264af5cf3515df21a7ffdadfc873356557bc0875019a5d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f3ba885850d83c6a30cdc9dfcf584a2bd6587bbdbc603cd12dd3dc19f080e2a0');
INSERT INTO public.policy_changes VALUES ('files', 2, 2, 'policy-put', '2026-12-29 16:02:56.835+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"evMtboddGR8Ut6EIMVaiHw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":2,"version":2,"type":"policy-put","at":"2026-12-29T16:02:56.835Z","payloadHash":"984739bdd282f81626eddf56e7a367ff1a776efa9a7a8d925fa51f7f9bc719ed"}', 'f3ba885850d83c6a30cdc9dfcf584a2bd6587bbdbc603cd12dd3dc19f080e2a0', 'e0ce46b57f53ff70a2ea70a99185c3af1cf555ab498335dc306e8a4deafadd99');
INSERT INTO public.policy_changes VALUES ('access', 1, 1, 'policy-put', '2026-12-29 16:02:56.893+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"29dyTaXxWDkm9K7NeZLiDA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"access","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-29T16:02:56.893Z","payloadHash":"98815f6123a35a745157aab45cd85c75dfe631598d47d10dc98e8374f3764de1"}', '0000000000000000000000000000000000000000000000000000000000000000', '0786d82b949fb3606d841a8a96568ab83a480ecab1cbbe825dcf3950fa1d70c5');
INSERT INTO public.policy_changes VALUES ('retired', 1, 1, 'policy-put', '2026-12-29 16:02:56.926+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"HPnvQSWV4g/PwLgPiedT9A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-29T16:02:56.926Z","payloadHash":"cbf6e04f7fab4527d8df3a09b07f14e5c0c96e180d15a8644abdf7e03c29118a"}', '0000000000000000000000000000000000000000000000000000000000000000', '539bd9ecc82ad53494595a8145fea68b23607ae1d4a9007ad255dec78da99aa6');
INSERT INTO public.policy_changes VALUES ('retired', 2, 1, 'policy-deleted', '2026-12-29 16:02:56.954+00', '{"type":"policy-deleted","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"ukd4nuI43Ub/R2O18AjWGg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":2,"type":"policy-deleted","at":"2026-12-29T16:02:56.954Z","payloadHash":"c87033a5f7aa8f8a180627ae17a70ee9d21f73eefe682ad20c05a6cc1aff0ac9"}', '539bd9ecc82ad53494595a8145fea68b23607ae1d4a9007ad255dec78da99aa6', '0cf0eb0bf4a2f0d09e4163d17bd2f14a2cc25a634eed56b9ace4187639466079');
INSERT INTO public.policy_changes VALUES ('noticed', 1, 1, 'policy-put', '2026-12-29 16:03:06.13+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"XvnFzpW1gzVi36DC9VGi2g==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-29T16:03:06.130Z","payloadHash":"b6fb338abef893ca7aa6f11fd4a6c33166fb0e947b9d80c326cce2084c22a327"}', '0000000000000000000000000000000000000000000000000000000000000000', '216d6de8a9fa7041ed550f6e84425609c8722b5733b46c4d62abac59eabd5ae8');
INSERT INTO public.policy_changes VALUES ('noticed', 2, 2, 'policy-put', '2026-12-29 16:03:06.153+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"8LM58FAWZjgwY8jMldVzgA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":2,"version":2,"type":"policy-put","at":"2026-12-29T16:03:06.153Z","payloadHash":"1f26780c7cb98e8dcb5369a9007b6e1bfc675b485223fd3bfc07f17d72301c1c"}', '216d6de8a9fa7041ed550f6e84425609c8722b5733b46c4d62abac59eabd5ae8', '7814c7655e95555525829fc9235c19529241c05a15b421cc952bb9960ff905cc');
INSERT INTO public.policy_changes VALUES ('noticed', 3, 3, 'policy-put', '2026-12-29 16:03:06.173+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Z57ikEBQ2vzKKCxhzomB1A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":3,"version":3,"type":"policy-put","at":"2026-12-29T16:03:06.173Z","payloadHash":"572d495ed4ded8dc5b67e6820e7db1513030a9f952e178ed92982c8ec67425d7"}', '7814c7655e95555525829fc9235c19529241c05a15b421cc952bb9960ff905cc', '146c626ae07071283fed66b058b66279ac678b01db6ce5ef8dd7125af1eba914');
INSERT INTO public.policy_changes VALUES ('applied', 1, 1, 'policy-put', '2026-12-29 16:03:21.062+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"+XoWjHb21CD+lPtsezvYMA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"applied","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-29T16:03:21.062Z","payloadHash":"209d797faa02fe3aea941a716e120f0486f53f85da15fbdae78fe476266e631b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e4d9336d5ab37a5664fe136bf227dc428a6a3ce95378d705d49092046db6ae4a');


--
-- Data for Name: policy_notice_plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_notice_plans VALUES ('files', 2);
INSERT INTO public.policy_notice_plans VALUES ('retired', 2);
INSERT INTO public.policy_notice_plans VALUES ('noticed', 2);
INSERT INTO public.policy_notice_plans VALUES ('noticed', 3);


--
-- Data for Name: policy_notice_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_notice_reads VALUES ('user:bob@example.com', 'noticed', 2);


--
-- Data for Name: policy_notices; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_notices VALUES ('0d4c5360-c3e7-4e7e-8240-ec015efd1bab', 'files', 2, 'user:bob@example.com', 'in-app', 'user:bob@example.com', 0, NULL, NULL, '2026-12-29 16:02:57.669695+00');
INSERT INTO public.policy_notices VALUES ('756219b9-63e7-4e64-b01f-39c28e9f580e', 'files', 2, 'group:security', 'in-app', 'group:security', 0, NULL, NULL, '2026-12-29 16:02:57.669695+00');
INSERT INTO public.policy_notices VALUES ('735725bc-cc37-4c75-8a58-9397f080017b', 'retired', 2, 'user:dave', 'in-app', 'user:dave', 0, NULL, NULL, '2026-12-29 16:02:57.690243+00');
INSERT INTO public.policy_notices VALUES ('25711869-5891-49ed-8977-10d13b266217', 'files', 2, 'user:bob@example.com', 'email', 'bob@example.com', 1, '2026-12-29 16:12:57.861077+00', 'Could not open an SMTP session with 127.0.0.1:54169: Connection refused', '2026-12-29 16:02:57.669695+00');
INSERT INTO public.policy_notices VALUES ('fa91cb18-b670-41e1-a79f-1d255c280f65', 'files', 2, 'user:carol@example.com', 'email', 'carol@example.com', 1, '2026-12-29 16:12:57.875022+00', 'Could not open an SMTP session with 127.0.0.1:54169: Connection refused', '2026-12-29 16:02:57.669695+00');
INSERT INTO public.policy_notices VALUES ('5c6c25cd-894d-4ace-b55e-ca58395bacd8', 'noticed', 2, 'user:bob@example.com', 'in-app', 'user:bob@example.com', 0, NULL, NULL, '2026-12-29 16:03:06.572818+00');
INSERT INTO public.policy_notices VALUES ('6b03c133-8c36-4810-b0f0-ca9860c896cf', 'noticed', 3, 'user:bob@example.com', 'in-app', 'user:bob@example.com', 0, NULL, NULL, '2026-12-29 16:03:06.584293+00');
INSERT INTO public.policy_notices VALUES ('6b669cd9-7ae3-4cfa-b075-976276e661f4', 'noticed', 2, 'user:bob@example.com', 'email', 'bob@example.com', 1, '2026-12-29 16:13:06.596134+00', 'Could not open an SMTP session with 127.0.0.1:54169: Connection refused', '2026-12-29 16:03:06.572818+00');
INSERT INTO public.policy_notices VALUES ('0edcc40d-c567-4735-a41e-0161fdffad4a', 'noticed', 3, 'user:bob@example.com', 'email', 'bob@example.com', 1, '2026-12-29 16:13:06.60221+00', 'Could not open an SMTP session with 127.0.0.1:54169: Connection refused', '2026-12-29 16:03:06.584293+00');


--
-- Data for Name: recovery_links; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_migrations VALUES (1, 'initial', '54337c9be5c85d60d39e52a98c94b77f7deb85b5f94eb925fd604860e948b0ad', '2026-12-29 16:02:37.99665+00', 1);
INSERT INTO public.schema_migrations VALUES (2, 'audit_roots', 'f85c680fb5a3f20dd997f5fd9b349693b68dd5efc689c4ede679c0143068d580', '2026-12-29 16:02:38.200371+00', 1);
INSERT INTO public.schema_migrations VALUES (3, 'compatible_from', 'ae094405c7713688ad656c443eaff1b1211e750936ea9fae3a39e09238059161', '2026-12-29 16:02:38.208567+00', 1);
INSERT INTO public.schema_migrations VALUES (4, 'ended_sessions', '2434af84043c4ab1afce9a39c206ec22ce91159bf51f12f4edf7884e3ddc4e2b', '2026-12-29 16:02:38.211621+00', 1);
INSERT INTO public.schema_migrations VALUES (5, 'signed_out_people', '718f2d9050a5a8bb58ca518f97e3785da5fdc685a225f0de9099279e2a38e727', '2026-12-29 16:02:38.227717+00', 1);
INSERT INTO public.schema_migrations VALUES (6, 'retry_key', 'ddb6b5cf6c4d1c1be98baac425208b8aed98488a60e3bdc22035e33a65dddbe3', '2026-12-29 16:02:38.239729+00', 1);
INSERT INTO public.schema_migrations VALUES (7, 'sign_out_key', 'fda5c41494e1b23d27da9788ed38f6d72dbd43cc2021a571bdf941e99a6445d0', '2026-12-29 16:02:38.243007+00', 1);
INSERT INTO public.schema_migrations VALUES (8, 'assignees_by_priority', '4ffc7f2080c1d29caa3938c6316f0af369f455bb00fed39f69ed1a8130e6b462', '2026-12-29 16:02:38.244291+00', 1);
INSERT INTO public.schema_migrations VALUES (9, 'credential_age', '1ae5dc5331e7c8e3d4637a42e55c689838cc760a0d1fde29cca326bb58368c17', '2026-12-29 16:02:38.254953+00', 1);
INSERT INTO public.schema_migrations VALUES (10, 'session_renewals', '339354e5dcb98fead911284adf2a800ae2675b5704153977dab9db8b832aa119', '2026-12-29 16:02:38.258079+00', 1);
INSERT INTO public.schema_migrations VALUES (11, 'search_quotes', '64cfdf5e27a8a2bebeb41b5aa7e4e88ad9717427d890f52608f2c0b3eecad00e', '2026-12-29 16:02:38.265368+00', 1);
INSERT INTO public.schema_migrations VALUES (12, 'disabled_address', '0e59ed1226ec3437ca94b23bb1a7763cd1b9cd92c4a647262f831aa183a27978', '2026-12-29 16:02:38.266304+00', 1);
INSERT INTO public.schema_migrations VALUES (13, 'statistics_lists', 'a132d59dc56f8b6c96303edf60412d3f8e1ba90e20d646bd148458993467d18e', '2026-12-29 16:02:38.26739+00', 1);
INSERT INTO public.schema_migrations VALUES (14, 'idempotency_keys', 'db8db7a9d7eede49227890b56a7b4936d8c0da10c45e3ef7332a294bd04048d6', '2026-12-29 16:02:38.271467+00', 1);
INSERT INTO public.schema_migrations VALUES (15, 'key_collation', 'd24b4edf640ace514f9757ebf021b8cc3d893db64790dc632146dcae09b52579', '2026-12-29 16:02:38.280003+00', 1);
INSERT INTO public.schema_migrations VALUES (16, 'due_deliveries', 'b592821ac98d25191fe17467ef16cf5c1d4e8e594faa4fcc26f79aa7d9d4bcdf', '2026-12-29 16:02:38.403753+00', 1);
INSERT INTO public.schema_migrations VALUES (17, 'delegated_at_creation', '3f07c18a818a71ca28bc386f6421102afaa06ade420fcb2e6b24419895855f76', '2026-12-29 16:02:38.406182+00', 1);
INSERT INTO public.schema_migrations VALUES (18, 'approved_jobs', 'fe744f386516733e93175dda551a070c4d83992002aae0ecc70989ac9837ee28', '2026-12-29 16:02:38.407605+00', 1);
INSERT INTO public.schema_migrations VALUES (19, 'collected_decisions', 'e533cc8758b72b11720029b03a127d1fa64c6bebcf1e4f627cbcefd5897d1145', '2026-12-29 16:02:38.409306+00', 1);
INSERT INTO public.schema_migrations VALUES (21, 'token_keys', '4af3c77bdc3bcae15d028726b02d8551fb41a094aa4e912a43756d7cc602d686', '2026-12-29 16:02:38.416825+00', 1);
INSERT INTO public.schema_migrations VALUES (22, 'search_labels', 'ac2ad31cf49ebc8596f2b758f42f60b8de4cffb8cfad27d1e573e876fc6e7b38', '2026-12-29 16:02:38.420537+00', 1);
INSERT INTO public.schema_migrations VALUES (23, 'people', '2f9719cd200d0716277f6160a8e4e79290359160e70c708e035fc6995cb1316a', '2026-12-29 16:02:38.421268+00', 1);
INSERT INTO public.schema_migrations VALUES (24, 'directory', 'c56799bcde77d13b7b1c4a517cbc5dfd66f9f7f4e4b32765f0af1df78915339d', '2026-12-29 16:02:38.485801+00', 1);
INSERT INTO public.schema_migrations VALUES (25, 'sessions', 'a4d8bd8f0692d292876ccb636c2010579abbe6feee9231a949af460bfa1a559e', '2026-12-29 16:02:38.511685+00', 1);
INSERT INTO public.schema_migrations VALUES (26, 'allowances', 'fb4ebb02f33a22bfd89b63a01742aad80127a73d84d2b2b9c03b63db4f7ac285', '2026-12-29 16:02:38.51599+00', 1);
INSERT INTO public.schema_migrations VALUES (28, 'agents', 'ce739e40da61855c3ed26d10619ec8a4489aab1eebd822d79ed41bdd2e9dfc2f', '2026-12-29 16:02:38.519904+00', 1);
INSERT INTO public.schema_migrations VALUES (29, 'delivery_crashes', '340b751a277794838948ae4671e8a14625e3429a580b74d940b009b50cb2aa67', '2026-12-29 16:02:38.520998+00', 1);
INSERT INTO public.schema_migrations VALUES (30, 'access_versions', '7429cc61f23756d99c63c5be02113c010a684c2e9cd9462003dfc539cc48aed3', '2026-12-29 16:02:38.522818+00', 1);
INSERT INTO public.schema_migrations VALUES (31, 'person_keys', '15202f5779a856bba96fb5dffc7503751c167eb9b2495483ea3293b4c2aa4d46', '2026-12-29 16:02:38.535264+00', 1);
INSERT INTO public.schema_migrations VALUES (33, 'audit_frontier', '3792ad3c53772ac52504517cff24b342c3f28d8a2039ccc4431f2dc1f6170bcf', '2026-12-29 16:02:38.575967+00', 1);
INSERT INTO public.schema_migrations VALUES (35, 'failed_deliveries', 'f1985ab554bd7779d749aac8e734c620c99b5db0d6092ceea076621fbb2fa8c4', '2026-12-29 16:02:38.583659+00', 1);
INSERT INTO public.schema_migrations VALUES (36, 'revocations', 'b8dc4e11260974f4731c947dc942a77ebb210368165bc64aa403416c7a12e3f9', '2026-12-29 16:02:38.591556+00', 1);
INSERT INTO public.schema_migrations VALUES (37, 'account_recovery', 'e9a79c79874b0a5f143c4c3008b891cb8839dde150b2735b964dd917943154c1', '2026-12-29 16:02:38.596019+00', 1);
INSERT INTO public.schema_migrations VALUES (38, 'local_groups', 'abbe90473b4b6c240eac190c24ac605515aa5a7fe422a56c6a13c6f510b7d488', '2026-12-29 16:02:38.611131+00', 1);
INSERT INTO public.schema_migrations VALUES (39, 'search_rebuild', 'c4f816de1cc1fb45e2379c708b30b7531b11a443f31d285d61939bf315c73a54', '2026-12-29 16:02:38.622639+00', 1);
INSERT INTO public.schema_migrations VALUES (41, 'admin_requests', 'f6ec0a8113ca795e5fa1c9a61468954455a238588fda88580f5fc2f43e580675', '2026-12-29 16:02:38.654223+00', 1);
INSERT INTO public.schema_migrations VALUES (42, 'policy_notices', 'b90aab4bfd9bbdc07b57c341ccb28a3da168f67a90fd44c2f9e83884be0ef7f4', '2026-12-29 16:02:38.662162+00', 1);
INSERT INTO public.schema_migrations VALUES (43, 'workloads', '8fe8500fd1fca06556bb6c56038d36e850483495b561d5679ff269593b8fa827', '2026-12-29 16:02:38.673959+00', 43);
INSERT INTO public.schema_migrations VALUES (34, 'routing', '3ca82cd6bb4fd100d317012df737a09ce7e9432e42313877c430c3f0b7743091', '2026-12-29 16:02:38.579119+00', 34);
INSERT INTO public.schema_migrations VALUES (20, 'named_policies', '0d6b96c23fba628cf11660dc774cb218af0d1c32e58fd3d978a3953ad078f1de', '2026-12-29 16:02:38.412939+00', 20);
INSERT INTO public.schema_migrations VALUES (32, 'local_accounts', '449e9347311bf3b841c2cb61f2a20d0c0d7fe870678874957b166ec71f5baa41', '2026-12-29 16:02:38.547916+00', 32);
INSERT INTO public.schema_migrations VALUES (40, 'admin_log', 'fd959df6124e1e0e9afa175d5d3fbc82fd65dd716f10b80d49eb421f6aac4b41', '2026-12-29 16:02:38.630348+00', 40);


--
-- Data for Name: search_rebuild; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: session_renewals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES ('01a2c28a-5def-78ea-88b4-0c75e1e2e0c3', '4f11879ade2f30871f0cb222ba547847687d51df09a3f1f36d6e82175e7c29af', 'CfDJ8CFCirKMYX1BvAGoQaOhP-2p5E_acaFN00wrz7cCAJsy62TP_9J3ne_12S568pomBCxWqJX_Bbg1QxOovbyys0XYe6eqrQyo5cceA_Ns_EydUb5agvBSRFLqjXStSQon3Q337V1spwsbIGqP-tyeaSJf4tPUuUE4eOCVWoD4ZUxEjRMudqQBkVYgCibhdCQCj0MOU-Oie28g591UH8sbQKeppmgHgAlj-iVQgiSL7oQzG2cuEZjYvA4TU--yFd8PWtIS_pZ6xs_VNhB5sydxtt_BQgc_slQf3I4NWnA5ckqJaX2ny-dZOzFHHq9_-z-fq1w7TYvZ2H6dJ0IO-5h_I4M_bBJHc4IaGex7bcsph-CG_lrXHY8Vf2bg3CV1JQYL8UX9fD4nRjX0mSWK33aMpUBn0r3-loFClCsau0-qxu7o19wmgBWcIRg6FWGyvq_D9glmEIM1Y6VnEhwvkwJPTfdbEraHfdTvmtWzZ97NKI9WxyHJrvauiCstc25sHyum1sYHqoOkH7ecbD3ygdr0I6O4GdQZGC5sL4xUGRfT1vlhWPGJPgPDnyn6OGYaWE2feh9H0dK5z8kJjoKrgKwIWeU82S_j4YG9ffPnV17sAyHX', '2026-12-29 16:02:57.655101+00', '2026-12-29 16:02:57.655101+00', '2026-12-30 00:02:57+00');


--
-- Data for Name: sign_in_attempts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signed_out_people; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signing_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signing_keys VALUES (1, 'qULRZGclyQt2ruH8vULBuy4IoHaUgRsiHUTEl7_p-uI', '{"kty":"EC","kid":"qULRZGclyQt2ruH8vULBuy4IoHaUgRsiHUTEl7_p-uI","alg":"ES256","use":"sig","crv":"P-256","x":"l6h7XOqIyRLchraj-qwUMWAgeKqa6dT-GHNr5wOWx70","y":"kJqYzV2IcVM_wHCMrfr0PF7sI6E0h0OsNf0ntztHYeo"}', 'CfDJ8CFCirKMYX1BvAGoQaOhP+25eYISuvFwvtblElw4GlNOdhs9Se5sAVbnKatHzf27stNesrgAuMqqP5cxb6WdpNJIPZ2I1P65fX9l+PIyQlhtHd32jjewYwvmgUbG9+4j5zorfwRRw1IOWufTt08Nyh1s4/bBzZF2mKXDhaan9HWgccl3naEXCFeyKG1wrfARudWTCOqb4To2UzMVjvFh3f4nGQIdv+kvyki/4OoFRb9afn3do24C4OdCQGfb5iun3DQ9OWvOPF8+v9LAEytYUII5cuJrC5RTY8W/vRwlsFmR', '2026-12-29 16:02:40.757807+00');


--
-- Data for Name: token_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: user_preferences; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.user_preferences VALUES ('user:away@example.com', '{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":{"from":"2026-01-01T00:00:00.000Z","to":"2035-01-01T00:00:00.000Z","delegate":"user:dave"}}', '2026-12-29 16:02:56.197467+00', '2035-01-01 00:00:00+00');
INSERT INTO public.user_preferences VALUES ('user:carol@example.com', '{"channels":{"requested":["in-app"],"reminder":[]},"timeZone":null,"quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":null}', '2026-12-29 16:02:56.269033+00', NULL);


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.approval_audit_log_position_seq', 156, true);


--
-- Name: cluster_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.cluster_ids', 3, true);


--
-- Name: access_versions access_versions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.access_versions
    ADD CONSTRAINT access_versions_pkey PRIMARY KEY (scope);


--
-- Name: account_changes account_changes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.account_changes
    ADD CONSTRAINT account_changes_pkey PRIMARY KEY (person_id, number);


--
-- Name: admin_approval_uses admin_approval_uses_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_approval_uses
    ADD CONSTRAINT admin_approval_uses_pkey PRIMARY KEY (approval_id);


--
-- Name: admin_log admin_log_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_log
    ADD CONSTRAINT admin_log_pkey PRIMARY KEY ("position");


--
-- Name: admin_requests admin_requests_call_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_requests
    ADD CONSTRAINT admin_requests_call_digest_key UNIQUE (call_digest);


--
-- Name: admin_requests admin_requests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_requests
    ADD CONSTRAINT admin_requests_pkey PRIMARY KEY (approval_id);


--
-- Name: api_keys api_keys_idempotency_scope_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_idempotency_scope_key UNIQUE (idempotency_scope);


--
-- Name: api_keys api_keys_key_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_key_hash_key UNIQUE (key_hash);


--
-- Name: api_keys api_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);


--
-- Name: approval_allowances approval_allowances_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_allowances
    ADD CONSTRAINT approval_allowances_pkey PRIMARY KEY (approval_id);


--
-- Name: approval_assignees approval_assignees_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_assignees
    ADD CONSTRAINT approval_assignees_pkey PRIMARY KEY (approval_id, principal);


--
-- Name: approval_audit_log approval_audit_log_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_audit_log
    ADD CONSTRAINT approval_audit_log_pkey PRIMARY KEY (approval_id, version);


--
-- Name: approval_intents approval_intents_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_intents
    ADD CONSTRAINT approval_intents_pkey PRIMARY KEY (approval_id, version);


--
-- Name: approval_notifications approval_notifications_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_notifications
    ADD CONSTRAINT approval_notifications_pkey PRIMARY KEY (id);


--
-- Name: approval_requests approval_requests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_requests
    ADD CONSTRAINT approval_requests_pkey PRIMARY KEY (id);


--
-- Name: approval_search approval_search_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_search
    ADD CONSTRAINT approval_search_pkey PRIMARY KEY (approval_id);


--
-- Name: approval_votes approval_votes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_votes
    ADD CONSTRAINT approval_votes_pkey PRIMARY KEY (principal, approval_id);


--
-- Name: approval_wakeups approval_wakeups_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.approval_wakeups
    ADD CONSTRAINT approval_wakeups_pkey PRIMARY KEY (approval_id, kind);


--
-- Name: audit_roots audit_roots_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audit_roots
    ADD CONSTRAINT audit_roots_pkey PRIMARY KEY (number);


--
-- Name: cluster_nodes cluster_nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.cluster_nodes
    ADD CONSTRAINT cluster_nodes_pkey PRIMARY KEY (id);


--
-- Name: collected_decisions collected_decisions_key_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.collected_decisions
    ADD CONSTRAINT collected_decisions_key_key UNIQUE (key);


--
-- Name: collected_decisions collected_decisions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.collected_decisions
    ADD CONSTRAINT collected_decisions_pkey PRIMARY KEY (approval_id);


--
-- Name: completed_setup completed_setup_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.completed_setup
    ADD CONSTRAINT completed_setup_pkey PRIMARY KEY (step);


--
-- Name: confirm_tokens confirm_tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.confirm_tokens
    ADD CONSTRAINT confirm_tokens_pkey PRIMARY KEY (digest);


--
-- Name: data_protection_keys data_protection_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.data_protection_keys
    ADD CONSTRAINT data_protection_keys_pkey PRIMARY KEY (friendly_name);


--
-- Name: directory_deletions directory_deletions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_deletions
    ADD CONSTRAINT directory_deletions_pkey PRIMARY KEY (id);


--
-- Name: directory_groups directory_groups_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_groups
    ADD CONSTRAINT directory_groups_name_key UNIQUE (name);


--
-- Name: directory_groups directory_groups_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_groups
    ADD CONSTRAINT directory_groups_pkey PRIMARY KEY (id);


--
-- Name: directory_members directory_members_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_members
    ADD CONSTRAINT directory_members_pkey PRIMARY KEY (group_id, user_id);


--
-- Name: directory_position directory_position_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_position
    ADD CONSTRAINT directory_position_pkey PRIMARY KEY (id);


--
-- Name: directory_users directory_users_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_users
    ADD CONSTRAINT directory_users_name_key UNIQUE (name);


--
-- Name: directory_users directory_users_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_users
    ADD CONSTRAINT directory_users_pkey PRIMARY KEY (id);


--
-- Name: disabled_destinations disabled_destinations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.disabled_destinations
    ADD CONSTRAINT disabled_destinations_pkey PRIMARY KEY (channel, destination);


--
-- Name: ended_sessions ended_sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ended_sessions
    ADD CONSTRAINT ended_sessions_pkey PRIMARY KEY (id);


--
-- Name: idempotency_keys idempotency_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (scope);


--
-- Name: invitations invitations_person_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_person_id_key UNIQUE (person_id);


--
-- Name: invitations invitations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (token_digest);


--
-- Name: known_people known_people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.known_people
    ADD CONSTRAINT known_people_pkey PRIMARY KEY (person);


--
-- Name: local_accounts local_accounts_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.local_accounts
    ADD CONSTRAINT local_accounts_name_key UNIQUE (name);


--
-- Name: local_accounts local_accounts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.local_accounts
    ADD CONSTRAINT local_accounts_pkey PRIMARY KEY (person_id);


--
-- Name: local_groups local_groups_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.local_groups
    ADD CONSTRAINT local_groups_pkey PRIMARY KEY (name);


--
-- Name: notification_reads notification_reads_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notification_reads
    ADD CONSTRAINT notification_reads_pkey PRIMARY KEY (notification_id, principal);


--
-- Name: people people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (id);


--
-- Name: person_names person_names_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.person_names
    ADD CONSTRAINT person_names_pkey PRIMARY KEY (name, since);


--
-- Name: person_subjects person_subjects_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.person_subjects
    ADD CONSTRAINT person_subjects_pkey PRIMARY KEY (subject, issuer);


--
-- Name: policy_changes policy_changes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.policy_changes
    ADD CONSTRAINT policy_changes_pkey PRIMARY KEY (name, version);


--
-- Name: policy_notice_plans policy_notice_plans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.policy_notice_plans
    ADD CONSTRAINT policy_notice_plans_pkey PRIMARY KEY (name, version);


--
-- Name: policy_notice_reads policy_notice_reads_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.policy_notice_reads
    ADD CONSTRAINT policy_notice_reads_pkey PRIMARY KEY (principal, name, version);


--
-- Name: policy_notices policy_notices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.policy_notices
    ADD CONSTRAINT policy_notices_pkey PRIMARY KEY (id);


--
-- Name: recovery_links recovery_links_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recovery_links
    ADD CONSTRAINT recovery_links_pkey PRIMARY KEY (token_digest);


--
-- Name: schema_migrations schema_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);


--
-- Name: search_rebuild search_rebuild_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.search_rebuild
    ADD CONSTRAINT search_rebuild_pkey PRIMARY KEY (version);


--
-- Name: session_renewals session_renewals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.session_renewals
    ADD CONSTRAINT session_renewals_pkey PRIMARY KEY (session_id);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);


--
-- Name: sign_in_attempts sign_in_attempts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sign_in_attempts
    ADD CONSTRAINT sign_in_attempts_pkey PRIMARY KEY (name_digest);


--
-- Name: signed_out_people signed_out_people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.signed_out_people
    ADD CONSTRAINT signed_out_people_pkey PRIMARY KEY (person_digest);


--
-- Name: signing_keys signing_keys_key_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.signing_keys
    ADD CONSTRAINT signing_keys_key_id_key UNIQUE (key_id);


--
-- Name: signing_keys signing_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.signing_keys
    ADD CONSTRAINT signing_keys_pkey PRIMARY KEY (generation);


--
-- Name: token_keys token_keys_key_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.token_keys
    ADD CONSTRAINT token_keys_key_id_key UNIQUE (key_id);


--
-- Name: token_keys token_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.token_keys
    ADD CONSTRAINT token_keys_pkey PRIMARY KEY (generation);


--
-- Name: user_preferences user_preferences_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.user_preferences
    ADD CONSTRAINT user_preferences_pkey PRIMARY KEY (principal);


--
-- Name: admin_log_approval; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX admin_log_approval ON public.admin_log USING btree (approval_id) WHERE (approval_id IS NOT NULL);


--
-- Name: admin_log_entry_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX admin_log_entry_key ON public.admin_log USING btree (entry_key) WHERE (entry_key IS NOT NULL);


--
-- Name: admin_log_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX admin_log_subject ON public.admin_log USING btree (subject, "position");


--
-- Name: approval_allowances_call; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_allowances_call ON public.approval_allowances USING btree (call, until);


--
-- Name: approval_assignees_aside; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_assignees_aside ON public.approval_assignees USING btree (principal, deadline, approval_id) WHERE ((NOT open) AND (decided_at IS NULL));


--
-- Name: approval_assignees_aside_priority; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_assignees_aside_priority ON public.approval_assignees USING btree (principal, priority DESC, created_at, approval_id) WHERE ((NOT open) AND (decided_at IS NULL));


--
-- Name: approval_assignees_decided; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_assignees_decided ON public.approval_assignees USING btree (principal, decided_at DESC, approval_id DESC) WHERE (decided_at IS NOT NULL);


--
-- Name: approval_assignees_open; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_assignees_open ON public.approval_assignees USING btree (principal, deadline, approval_id) WHERE open;


--
-- Name: approval_assignees_open_priority; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_assignees_open_priority ON public.approval_assignees USING btree (principal, priority DESC, created_at, approval_id) WHERE open;


--
-- Name: approval_audit_log_revoked; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_audit_log_revoked ON public.approval_audit_log USING btree (approval_id) WHERE (type = 'revoked'::text);


--
-- Name: approval_audit_log_tail; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_audit_log_tail ON public.approval_audit_log USING btree ("position");


--
-- Name: approval_intents_next; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_intents_next ON public.approval_intents USING btree (priority DESC, created_at);


--
-- Name: approval_notifications_digest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_digest ON public.approval_notifications USING btree (digest_id) WHERE ((digest_id IS NOT NULL) AND (status = 'pending'::text));


--
-- Name: approval_notifications_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_due ON public.approval_notifications USING btree (next_attempt_at) WHERE (status = 'pending'::text);


--
-- Name: approval_notifications_failed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_failed ON public.approval_notifications USING btree (created_at DESC, id DESC) WHERE (status = 'failed'::text);


--
-- Name: approval_notifications_inbox; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_inbox ON public.approval_notifications USING btree (recipient, created_at DESC, id DESC) WHERE (channel = 'in-app'::text);


--
-- Name: approval_notifications_next; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_next ON public.approval_notifications USING btree (channel, priority DESC, next_attempt_at) WHERE (status = 'pending'::text);


--
-- Name: approval_notifications_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX approval_notifications_once ON public.approval_notifications USING btree (approval_id, version, event, channel, destination);


--
-- Name: approval_notifications_unresolved; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_unresolved ON public.approval_notifications USING btree (recipient) WHERE ((channel = 'in-app'::text) AND (resolved_at IS NULL));


--
-- Name: approval_notifications_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_notifications_waiting ON public.approval_notifications USING btree (channel, destination) WHERE (status = 'pending'::text);


--
-- Name: approval_requests_approved; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_approved ON public.approval_requests USING btree (workflow_id, COALESCE(((replace(request, '\u0000'::text, '\ufffd'::text))::json ->> 'jobId'::text), ''::text) COLLATE "C", id) WHERE ((status = 'approved'::text) AND (workflow_id IS NOT NULL));


--
-- Name: approval_requests_concurrency; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_concurrency ON public.approval_requests USING btree (requester, (((replace(request, '\u0000'::text, '\ufffd'::text))::json ->> 'concurrency'::text)) COLLATE "C", status COLLATE "C", created_at, id) WHERE (request ~~ '%"concurrency":%'::text);


--
-- Name: approval_requests_created; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_created ON public.approval_requests USING brin (created_at);


--
-- Name: approval_requests_decided; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_decided ON public.approval_requests USING btree (decided_at DESC, id DESC) WHERE (decided_at IS NOT NULL);


--
-- Name: approval_requests_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX approval_requests_key ON public.approval_requests USING btree (requester, idempotency_key) WHERE (idempotency_key IS NOT NULL);


--
-- Name: approval_requests_own_decided; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_own_decided ON public.approval_requests USING btree (requester, decided_at DESC, id DESC) WHERE (decided_at IS NOT NULL);


--
-- Name: approval_requests_own_pending; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_own_pending ON public.approval_requests USING btree (requester, deadline, id) WHERE (status = 'pending'::text);


--
-- Name: approval_requests_pending_created; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_pending_created ON public.approval_requests USING btree (created_at, id) WHERE (status = 'pending'::text);


--
-- Name: approval_requests_pending_deadline; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_pending_deadline ON public.approval_requests USING btree (deadline, id) WHERE (status = 'pending'::text);


--
-- Name: approval_requests_pending_priority; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_pending_priority ON public.approval_requests USING btree (priority DESC, created_at, id) WHERE (status = 'pending'::text);


--
-- Name: approval_requests_policy; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_policy ON public.approval_requests USING btree (((((replace(request, '\u0000'::text, '\ufffd'::text))::json -> 'policy'::text) ->> 'name'::text)) COLLATE "C", decided_at DESC, id DESC) WHERE ((decided_at IS NOT NULL) AND (request ~~ '%"policy":{%'::text));


--
-- Name: approval_requests_tags; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_tags ON public.approval_requests USING gin (tags jsonb_path_ops) WHERE (tags IS NOT NULL);


--
-- Name: approval_requests_workflow; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_requests_workflow ON public.approval_requests USING btree (workflow_id, id) WHERE (workflow_id IS NOT NULL);


--
-- Name: approval_search_words; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_search_words ON public.approval_search USING gin (words);


--
-- Name: approval_votes_approval; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_votes_approval ON public.approval_votes USING btree (approval_id);


--
-- Name: approval_wakeups_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX approval_wakeups_due ON public.approval_wakeups USING btree (shard, due_at);


--
-- Name: confirm_tokens_expired; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX confirm_tokens_expired ON public.confirm_tokens USING btree (expires_at);


--
-- Name: directory_deletions_deleted; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_deletions_deleted ON public.directory_deletions USING btree (deleted_at);


--
-- Name: directory_deletions_version; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_deletions_version ON public.directory_deletions USING btree (version);


--
-- Name: directory_groups_external_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_groups_external_id ON public.directory_groups USING btree (external_id);


--
-- Name: directory_groups_version; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_groups_version ON public.directory_groups USING btree (version);


--
-- Name: directory_members_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_members_user ON public.directory_members USING btree (user_id);


--
-- Name: directory_members_version; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_members_version ON public.directory_members USING btree (version);


--
-- Name: directory_users_external_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_users_external_id ON public.directory_users USING btree (external_id);


--
-- Name: directory_users_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_users_person ON public.directory_users USING btree (person_id);


--
-- Name: directory_users_version; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_users_version ON public.directory_users USING btree (version);


--
-- Name: ended_sessions_ended_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ended_sessions_ended_at ON public.ended_sessions USING btree (ended_at);


--
-- Name: idempotency_keys_used_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idempotency_keys_used_at ON public.idempotency_keys USING btree (used_at);


--
-- Name: known_people_changed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX known_people_changed ON public.known_people USING btree (changed_at) WHERE (changed_at IS NOT NULL);


--
-- Name: known_people_groups; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX known_people_groups ON public.known_people USING gin (groups);


--
-- Name: people_changed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_changed ON public.people USING btree (changed_at);


--
-- Name: person_names_now; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX person_names_now ON public.person_names USING btree (name) WHERE (until IS NULL);


--
-- Name: person_names_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX person_names_person ON public.person_names USING btree (person_id);


--
-- Name: person_subjects_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX person_subjects_person ON public.person_subjects USING btree (person_id);


--
-- Name: policy_notices_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX policy_notices_due ON public.policy_notices USING btree (next_attempt_at) WHERE (next_attempt_at IS NOT NULL);


--
-- Name: policy_notices_in_app; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX policy_notices_in_app ON public.policy_notices USING btree (recipient) WHERE (channel = 'in-app'::text);


--
-- Name: session_renewals_reserved_until; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX session_renewals_reserved_until ON public.session_renewals USING btree (reserved_until);


--
-- Name: sessions_expires_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_expires_at ON public.sessions USING btree (expires_at);


--
-- Name: sessions_person_digest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_person_digest ON public.sessions USING btree (person_digest);


--
-- Name: sign_in_attempts_attempted_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sign_in_attempts_attempted_at ON public.sign_in_attempts USING btree (attempted_at);


--
-- Name: signed_out_people_signed_out_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX signed_out_people_signed_out_at ON public.signed_out_people USING btree (signed_out_at);


--
-- Name: user_preferences_away_until; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX user_preferences_away_until ON public.user_preferences USING btree (away_until) WHERE (away_until IS NOT NULL);


--
-- Name: api_keys access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.api_keys DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((((((((((((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name)) OR (old.key_hash IS DISTINCT FROM new.key_hash)) OR (old.roles IS DISTINCT FROM new.roles)) OR (old.groups IS DISTINCT FROM new.groups)) OR (old.expires_at IS DISTINCT FROM new.expires_at)) OR (old.revoked_at IS DISTINCT FROM new.revoked_at)) OR (old.owner IS DISTINCT FROM new.owner)) OR (old.run IS DISTINCT FROM new.run)) OR (old.host IS DISTINCT FROM new.host)) OR (old.questions_per_hour IS DISTINCT FROM new.questions_per_hour)) OR (old.calls_per_hour IS DISTINCT FROM new.calls_per_hour))) EXECUTE FUNCTION public.access_changed('keys');


--
-- Name: directory_groups access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.directory_groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name)) OR (old.external_id IS DISTINCT FROM new.external_id))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_members access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.directory_members DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.group_id IS DISTINCT FROM new.group_id) OR (old.user_id IS DISTINCT FROM new.user_id)) OR (old.removed_at IS DISTINCT FROM new.removed_at))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_users access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.directory_users DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.person_id IS DISTINCT FROM new.person_id))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: ended_sessions access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.ended_sessions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((old.id IS DISTINCT FROM new.id)) EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: known_people access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.known_people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((((old.person IS DISTINCT FROM new.person) OR (old.groups IS DISTINCT FROM new.groups)) OR (old.roles IS DISTINCT FROM new.roles)) OR (old.is_dated IS DISTINCT FROM new.is_dated)) OR (old.changed_at IS DISTINCT FROM new.changed_at))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: local_accounts access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.local_accounts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((((((old.person_id IS DISTINCT FROM new.person_id) OR (old.roles IS DISTINCT FROM new.roles)) OR (old.groups IS DISTINCT FROM new.groups)) OR (old.password_id IS DISTINCT FROM new.password_id)) OR (old.invited_by IS DISTINCT FROM new.invited_by)) OR (old.reset_at IS DISTINCT FROM new.reset_at)) OR (old.signed_in_at IS DISTINCT FROM new.signed_in_at))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: people access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.left_at IS DISTINCT FROM new.left_at))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_names access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.person_names DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((((old.name IS DISTINCT FROM new.name) OR (old.since IS DISTINCT FROM new.since)) OR (old.until IS DISTINCT FROM new.until)) OR (old.person_id IS DISTINCT FROM new.person_id))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_subjects access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.person_subjects DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.subject IS DISTINCT FROM new.subject) OR (old.issuer IS DISTINCT FROM new.issuer)) OR (old.person_id IS DISTINCT FROM new.person_id))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: policy_changes access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.policy_changes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.name IS DISTINCT FROM new.name) OR (old.version IS DISTINCT FROM new.version)) OR (old.payload IS DISTINCT FROM new.payload))) EXECUTE FUNCTION public.access_changed('policies');


--
-- Name: sessions access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.sessions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.id IS DISTINCT FROM new.id) OR (old.ticket IS DISTINCT FROM new.ticket)) OR (old.expires_at IS DISTINCT FROM new.expires_at))) EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: signed_out_people access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.signed_out_people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.person_digest IS DISTINCT FROM new.person_digest) OR (old.signed_out_at IS DISTINCT FROM new.signed_out_at))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: user_preferences access_columns; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON public.user_preferences DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((((old.principal IS DISTINCT FROM new.principal) OR (old.preferences IS DISTINCT FROM new.preferences)) OR (old.away_until IS DISTINCT FROM new.away_until))) EXECUTE FUNCTION public.access_changed('people');


--
-- Name: api_keys access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.api_keys DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('keys');


--
-- Name: directory_groups access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.directory_groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_members access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.directory_members DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_users access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.directory_users DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: ended_sessions access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.ended_sessions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: known_people access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.known_people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: local_accounts access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.local_accounts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: people access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_names access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.person_names DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_subjects access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.person_subjects DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: policy_changes access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.policy_changes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('policies');


--
-- Name: sessions access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.sessions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: signed_out_people access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.signed_out_people DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: user_preferences access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON public.user_preferences DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


--
-- Name: api_keys access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.api_keys FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('keys');


--
-- Name: directory_groups access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.directory_groups FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_members access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.directory_members FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: directory_users access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.directory_users FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: ended_sessions access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.ended_sessions FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: known_people access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.known_people FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: local_accounts access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.local_accounts FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: people access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.people FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_names access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.person_names FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: person_subjects access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.person_subjects FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: policy_changes access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.policy_changes FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('policies');


--
-- Name: sessions access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.sessions FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('sessions');


--
-- Name: signed_out_people access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.signed_out_people FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: user_preferences access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.user_preferences FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


--
-- Name: admin_log admin_log_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER admin_log_append_only BEFORE DELETE OR UPDATE ON public.admin_log FOR EACH ROW EXECUTE FUNCTION public.admin_log_is_append_only();


--
-- Name: admin_log admin_log_never_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER admin_log_never_truncated BEFORE TRUNCATE ON public.admin_log FOR EACH STATEMENT EXECUTE FUNCTION public.admin_log_is_append_only();


--
-- Name: approval_audit_log approval_audit_log_append_only; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER approval_audit_log_append_only BEFORE DELETE OR UPDATE ON public.approval_audit_log FOR EACH ROW EXECUTE FUNCTION public.approval_audit_log_is_append_only();


--
-- Name: approval_audit_log approval_audit_log_erasure; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER approval_audit_log_erasure AFTER UPDATE ON public.approval_audit_log DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.approval_audit_log_erasure_is_recorded();


--
-- Name: approval_audit_log approval_audit_log_never_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER approval_audit_log_never_truncated BEFORE TRUNCATE ON public.approval_audit_log FOR EACH STATEMENT EXECUTE FUNCTION public.approval_audit_log_is_append_only();


--
-- Name: known_people copy_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER copy_deleted AFTER DELETE ON public.known_people FOR EACH ROW EXECUTE FUNCTION public.delete_person_record('person', 'seen_at');


--
-- Name: user_preferences copy_deleted; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER copy_deleted AFTER DELETE ON public.user_preferences FOR EACH ROW EXECUTE FUNCTION public.delete_person_record('principal', 'updated_at');


--
-- PostgreSQL database dump complete
--


