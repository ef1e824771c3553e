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
     AND (NEW.actor IS NULL OR NEW.actor = OLD.actor OR NEW.actor LIKE 'user:(erased %)')
     AND (NEW.subject IS NULL OR NEW.subject = OLD.subject OR NEW.subject LIKE 'user:(erased %)')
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
    target_id uuid,
    applies_itself boolean DEFAULT false NOT NULL,
    apply_error text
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
    collected_by text,
    collected_at timestamp with time zone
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
-- Name: device_codes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.device_codes (
    digest text NOT NULL COLLATE pg_catalog."C",
    user_code text NOT NULL COLLATE pg_catalog."C",
    scope text NOT NULL,
    host text,
    address text,
    expires_at timestamp with time zone NOT NULL,
    answered_at timestamp with time zone,
    session_id uuid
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
-- Name: held_erasures; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.held_erasures (
    approval_id uuid NOT NULL,
    person text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL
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
    is_emailed boolean DEFAULT false NOT NULL,
    is_issuer_verified boolean DEFAULT false NOT NULL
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
-- Name: managers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.managers (
    person_id uuid NOT NULL,
    manager_id uuid,
    directory_value text,
    changed_at timestamp with time zone NOT NULL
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
-- Name: secret_settings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.secret_settings (
    name text NOT NULL COLLATE pg_catalog."C",
    salt text NOT NULL,
    fingerprint text NOT NULL,
    version integer NOT NULL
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
-- Name: watched_proposals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.watched_proposals (
    approval_id uuid NOT NULL
);


--
-- Data for Name: access_versions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.access_versions VALUES ('keys', '0d890221-b197-42cb-a66c-683e6e1ae220');
INSERT INTO public.access_versions VALUES ('sessions', 'aa5842ff-619f-4ca3-ab53-153a03cee19c');
INSERT INTO public.access_versions VALUES ('policies', '02c21143-de2e-4123-b835-a78e67bbb935');
INSERT INTO public.access_versions VALUES ('people', '4232139e-2938-4421-8577-efca6273828a');


--
-- Data for Name: account_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account_changes VALUES ('01a2caab-769c-773b-b459-6ddf8e105299', 1, 'invited', '2026-12-31 05:56:04.398223+00', 'user:oliver', 2, '{group:local-team}', NULL);
INSERT INTO public.account_changes VALUES ('01a2caab-769c-773b-b459-6ddf8e105299', 2, 'activated', '2026-12-31 05:56:04.876932+00', 'user:local@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2caab-79bf-7c3f-aba0-cca274d7f7ab', 1, 'invited', '2026-12-31 05:56:05.186463+00', 'user:oliver', 2, '{group:local-team}', NULL);
INSERT INTO public.account_changes VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', 1, 'invited', '2026-12-31 05:56:13.558505+00', 'user:oliver', 3, '{}', NULL);
INSERT INTO public.account_changes VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', 2, 'activated', '2026-12-31 05:56:13.911873+00', 'user:reporter@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', 3, 'edited', '2026-12-31 05:56:14.386341+00', 'user:oliver', 3, '{}', NULL);


--
-- Data for Name: admin_approval_uses; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_approval_uses VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', '2026-12-31 05:56:40.774277+00');


--
-- Data for Name: admin_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_log VALUES (1, '2026-12-31 05:55:48.395+00', 'settings.changed', 'service:approvals-server', 'settings:Auth', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth","before":null,"after":{"auth:apikeys:0:key":"(secret, version 1)","auth:jwt:signingkey":"(secret, version 1)"},"salt":"RACY5pj+NnB7V4DNDoAOBA=="}', '{"position":1,"type":"settings.changed","at":"2026-12-31T05:55:48.395Z","approvalId":null,"payloadHash":"415b497beb77a2c13c7e6e1e8bddb1e4e5c87dadf9ea4241351c129934eade6c"}', '0000000000000000000000000000000000000000000000000000000000000000', '42926b03a808d0d81ba466f9acb5dc942790a2cf903190fceebd98ed796c8ffa');
INSERT INTO public.admin_log VALUES (2, '2026-12-31 05:55:48.395+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:ApiKeys', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:ApiKeys","before":null,"after":{"keys":[{"name":"service:ci","roles":["requester"],"groups":[],"embeds":false}]},"salt":"n8Mu1IDxBGYaP0Yv5j3i3Q=="}', '{"position":2,"type":"settings.changed","at":"2026-12-31T05:55:48.395Z","approvalId":null,"payloadHash":"8e59453eb97790e5dbce1ef73a3fa932db759a6d88cbc10daa9c2bd916dcbc4c"}', '42926b03a808d0d81ba466f9acb5dc942790a2cf903190fceebd98ed796c8ffa', 'f9feabe0c0250a85cc36ebd60b86c74fe6b9c7aef689330e7af0b2c0caf4ef4d');
INSERT INTO public.admin_log VALUES (3, '2026-12-31 05:55:48.395+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":null,"after":{"channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 1)","channels:webhook:endpoints:gone:url":"(secret, version 1)","channels:webhook:endpoints:ok:url":"(secret, version 1)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"ZdI1uD3BlQQOCAAH6AUcnw=="}', '{"position":3,"type":"settings.changed","at":"2026-12-31T05:55:48.395Z","approvalId":null,"payloadHash":"ec2344eaff172863e0f7b814b22b2448dbb48b947bcd10f6d57a5f1646c59e6f"}', 'f9feabe0c0250a85cc36ebd60b86c74fe6b9c7aef689330e7af0b2c0caf4ef4d', 'ae2a26e9794c94c9b1e1e882032ea36c939ed697cb76e02a4bbd04b21ec23e12');
INSERT INTO public.admin_log VALUES (4, '2026-12-31 05:55:58.003+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:Workloads', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:Workloads","before":null,"after":{"workloads":[{"name":"service:shop-deploy","issuer":"https://token.actions.githubusercontent.com","audience":"https://approvals.example.com","claims":["repository_id=123456"],"sameRun":["run_id"],"initiator":"{actor}@example.com","jwksFile":"/tmp/approvals-record-k2ggc4pj/jwks.json"}]},"salt":"ngqUqc4w4ZQP73gPeqE90A=="}', '{"position":4,"type":"settings.changed","at":"2026-12-31T05:55:58.003Z","approvalId":null,"payloadHash":"478cc6854bc9b09600cc39a2acf5e635456a874898641f8b87c98992102b98c7"}', 'ae2a26e9794c94c9b1e1e882032ea36c939ed697cb76e02a4bbd04b21ec23e12', '3b206bd7543fdc75d734cbcc95237e552710a9eef54f282889a359e2f1844f18');
INSERT INTO public.admin_log VALUES (5, '2026-12-31 05:55:58.003+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 1)","channels:webhook:endpoints:gone:url":"(secret, version 1)","channels:webhook:endpoints:ok:url":"(secret, version 1)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:email:host":"127.0.0.1","channels:email:port":"47897","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 2)","channels:webhook:endpoints:gone:url":"(secret, version 2)","channels:webhook:endpoints:ok:url":"(secret, version 2)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"QOEfvYq+9DgHfP1iGyYCXw=="}', '{"position":5,"type":"settings.changed","at":"2026-12-31T05:55:58.003Z","approvalId":null,"payloadHash":"9ecb22d5856fdfb55c023b10a439d55064991c3aa108c4fad14004e279ea135c"}', '3b206bd7543fdc75d734cbcc95237e552710a9eef54f282889a359e2f1844f18', '0f22111fc16e0747a7a2bae6f4379db65f8978d9e38b7cd4850a5468187bcbfa');
INSERT INTO public.admin_log VALUES (6, '2026-12-31 05:56:03.852+00', 'key.created', 'user:oliver', 'service:nightly', NULL, NULL, '{"actor":"user:oliver","subject":"service:nightly","before":null,"after":{"name":"nightly","roles":["requester"],"groups":["group:platform"],"expiresAt":null,"id":"01a2caab-7473-7102-86d6-38bd4fc5d256","prefix":"ak_vDLP0"},"salt":"PLg3OZLlCMUXJhZwLAyZqw=="}', '{"position":6,"type":"key.created","at":"2026-12-31T05:56:03.852Z","approvalId":null,"payloadHash":"4e34dd0f054f72e92ad154870b249b520f1ffd4c321e64ae05e1001678a24110"}', '0f22111fc16e0747a7a2bae6f4379db65f8978d9e38b7cd4850a5468187bcbfa', 'cdc94deb0ca195ff88767972025af010927c7fafb127a9622d339b226a5a94d1');
INSERT INTO public.admin_log VALUES (7, '2026-12-31 05:56:04.101+00', 'policy.created', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"zJWgKyGeTEuWognxQVoXTQ=="}', '{"position":7,"type":"policy.created","at":"2026-12-31T05:56:04.101Z","approvalId":null,"payloadHash":"c2a90f636e70894867c07983b861e115d10f132952f91d02b1174e362f4e9d7b"}', 'cdc94deb0ca195ff88767972025af010927c7fafb127a9622d339b226a5a94d1', '5a3814731e6a23abf500193ad22b3bcb9e1cc12e867131090eefc6e543240579');
INSERT INTO public.admin_log VALUES (8, '2026-12-31 05:56:04.221+00', 'policy.updated', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"sGF4BH7t+6jtFQVUJ34spQ=="}', '{"position":8,"type":"policy.updated","at":"2026-12-31T05:56:04.221Z","approvalId":null,"payloadHash":"b8267f4dec5b11e698f0930cda957da05c2ba0b0bc0cb6d9713faf1f95c1e194"}', '5a3814731e6a23abf500193ad22b3bcb9e1cc12e867131090eefc6e543240579', '804739144b3edc7853dc9ae889851fb00bc54e4febd4ea799804195b1ab0bac3');
INSERT INTO public.admin_log VALUES (19, '2026-12-31 05:56:12.794+00', 'request.erased', 'user:oliver', 'request:01a2caab-969a-7684-a074-322ca58d85f6', NULL, '01a2caab-969a-7684-a074-322ca58d85f6:4:1798696572765', '{"actor":"user:oliver","subject":"request:01a2caab-969a-7684-a074-322ca58d85f6","before":{"erased":false},"after":{"erased":true},"salt":"Ng+m+h6Sa8BV1FTGKJmgyA=="}', '{"position":19,"type":"request.erased","at":"2026-12-31T05:56:12.794Z","approvalId":null,"payloadHash":"77010a148a916b5e57fefc389cefa588ff2096f1d05ebf17e49e7ea1179e6201"}', '56ed08923691e7a1ef4bb8078b2f2168d282333e6817f95d1f4f571317c899ed', '51b3bf01a047867200818011bab20e3dea0a0aef96c0b6362fbc5633d17781b6');
INSERT INTO public.admin_log VALUES (9, '2026-12-31 05:56:04.26+00', 'policy.created', 'user:oliver', 'policy:access', NULL, NULL, '{"actor":"user:oliver","subject":"policy:access","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"MW1U+XQK0tgb5/Wwpa6qdQ=="}', '{"position":9,"type":"policy.created","at":"2026-12-31T05:56:04.260Z","approvalId":null,"payloadHash":"a3890bde5fc5e2de416ee56b5e9661a8ae7840ef42df51a872c074d05ed5bc0e"}', '804739144b3edc7853dc9ae889851fb00bc54e4febd4ea799804195b1ab0bac3', '0c3d9fce119000c578f50b1347430ebe9313ece63668e62c58b0a5bffb8fa0b5');
INSERT INTO public.admin_log VALUES (10, '2026-12-31 05:56:04.285+00', 'policy.created', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"cqSP2mYA+Kfmef+NbINWLw=="}', '{"position":10,"type":"policy.created","at":"2026-12-31T05:56:04.285Z","approvalId":null,"payloadHash":"3f4d18f23b2ecbe1b65ab81f5e5aaa0d47f423c8cf52b0d5bffaee5f454bcd65"}', '0c3d9fce119000c578f50b1347430ebe9313ece63668e62c58b0a5bffb8fa0b5', 'bab98a808b1a06de35a2032858565328ea444d810541a2015b0a30e86486ff56');
INSERT INTO public.admin_log VALUES (11, '2026-12-31 05:56:04.316+00', 'policy.deleted', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":null,"salt":"9/Xe4aRCUc+HvjgR1d4F+w=="}', '{"position":11,"type":"policy.deleted","at":"2026-12-31T05:56:04.316Z","approvalId":null,"payloadHash":"da585b1ee16fa79ee6dd58540c5db8da230c8fa4656a5ac420a754bd7eb8d91a"}', 'bab98a808b1a06de35a2032858565328ea444d810541a2015b0a30e86486ff56', '7ffe97228bdc083db0d7e3631dd8bb6565fcc73ad6c1bd4954f37c62ecfb6a04');
INSERT INTO public.admin_log VALUES (12, '2026-12-31 05:56:04.407+00', 'account.invited', 'user:oliver', 'user:local@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:local@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"DsJRq+S4R8IADztnlkNe5g=="}', '{"position":12,"type":"account.invited","at":"2026-12-31T05:56:04.407Z","approvalId":null,"payloadHash":"d5f2de61438f96405d1b7510684c4624f716b855e4290a89c9d2e38f5127b62f"}', '7ffe97228bdc083db0d7e3631dd8bb6565fcc73ad6c1bd4954f37c62ecfb6a04', '59e8affdba0995e6b3b97137e1af50dcbceaaae07e80ef54c0c3fff3ed1582c4');
INSERT INTO public.admin_log VALUES (13, '2026-12-31 05:56:04.407+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:local@example.com"},"salt":"nnGEBo6RiSi2NXJfqYZv0A=="}', '{"position":13,"type":"group.member-added","at":"2026-12-31T05:56:04.407Z","approvalId":null,"payloadHash":"2399dfe99de47e44b0def0d14966a8c410e01a3e65ad7c8d8acd66b3c34639fe"}', '59e8affdba0995e6b3b97137e1af50dcbceaaae07e80ef54c0c3fff3ed1582c4', 'e719ab5c230a313ba553673bbba8df271557d1aeda36645521c87b8858ba6e7f');
INSERT INTO public.admin_log VALUES (14, '2026-12-31 05:56:04.879+00', 'account.activated', 'user:local@example.com', 'user:local@example.com', NULL, NULL, '{"actor":"user:local@example.com","subject":"user:local@example.com","before":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true},"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"o20c/fjqyFcQPPEiW+nDQA=="}', '{"position":14,"type":"account.activated","at":"2026-12-31T05:56:04.879Z","approvalId":null,"payloadHash":"c75bb6d2a32d862447b544eb757419d5443ed3c684851154ad6fc16038f0bf61"}', 'e719ab5c230a313ba553673bbba8df271557d1aeda36645521c87b8858ba6e7f', '26c34bcbffbde2bf1bd19bf1533d275288c9251be48f2cbbf567f8d597edf014');
INSERT INTO public.admin_log VALUES (15, '2026-12-31 05:56:05.187+00', 'account.invited', 'user:oliver', 'user:invited@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:invited@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"3bsLw4wT6m3wP2MrLXHuJw=="}', '{"position":15,"type":"account.invited","at":"2026-12-31T05:56:05.187Z","approvalId":null,"payloadHash":"77d62c59a59e09c38f5358d06a50441d6c69c5bdd9739447f76916ea15b5e14f"}', '26c34bcbffbde2bf1bd19bf1533d275288c9251be48f2cbbf567f8d597edf014', '13f2f7946689a482a2c3f744d4490880293f1fef92a167cdb12257d5090e687e');
INSERT INTO public.admin_log VALUES (16, '2026-12-31 05:56:05.187+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:invited@example.com"},"salt":"JYJiOA2+avqzjmrYd+rwaQ=="}', '{"position":16,"type":"group.member-added","at":"2026-12-31T05:56:05.187Z","approvalId":null,"payloadHash":"177e5f943f4c45f937840510c735b4fee00ef4b2c20a89880f3e51f2a7734bc3"}', '13f2f7946689a482a2c3f744d4490880293f1fef92a167cdb12257d5090e687e', '05eb6aac73563f35e5462725f240f5e2501ecd302015f45697a7f2300312b2f8');
INSERT INTO public.admin_log VALUES (17, '2026-12-31 05:56:12.32+00', 'request.overridden', 'user:oliver', 'request:01a2caab-957c-7f53-8c13-c9b0a95086f5', NULL, '01a2caab-957c-7f53-8c13-c9b0a95086f5:2:1798696572307', '{"actor":"user:oliver","subject":"request:01a2caab-957c-7f53-8c13-c9b0a95086f5","before":{"status":"pending"},"after":{"status":"approved"},"salt":"51ciNGP18T0HL+wcMyO9uw=="}', '{"position":17,"type":"request.overridden","at":"2026-12-31T05:56:12.320Z","approvalId":null,"payloadHash":"4fd0a0a36dc03ef4f07cf617b9ab11793e2830e2476dc46aa41c56c1632ee95a"}', '05eb6aac73563f35e5462725f240f5e2501ecd302015f45697a7f2300312b2f8', '096836a16048d8dce68cac8cfac11ab9c5801f6ca57229b92278330e46aa9bc9');
INSERT INTO public.admin_log VALUES (18, '2026-12-31 05:56:12.358+00', 'request.overridden', 'user:oliver', 'request:01a2caab-95a8-7181-a791-bafd601ec0dc', NULL, '01a2caab-95a8-7181-a791-bafd601ec0dc:2:1798696572345', '{"actor":"user:oliver","subject":"request:01a2caab-95a8-7181-a791-bafd601ec0dc","before":{"status":"pending"},"after":{"status":"rejected"},"salt":"df1ReRhIBoz7Syy4w9RgDg=="}', '{"position":18,"type":"request.overridden","at":"2026-12-31T05:56:12.358Z","approvalId":null,"payloadHash":"81671dc7ef0de4f5d68c1d427aad541d1f7ec890519ff19aea3dc92231f9cde3"}', '096836a16048d8dce68cac8cfac11ab9c5801f6ca57229b92278330e46aa9bc9', '56ed08923691e7a1ef4bb8078b2f2168d282333e6817f95d1f4f571317c899ed');
INSERT INTO public.admin_log VALUES (20, '2026-12-31 05:56:13.16+00', 'request.erased', 'user:oliver', 'request:01a2caab-98cf-77f0-9b88-de36ce8c6ff5', NULL, '01a2caab-98cf-77f0-9b88-de36ce8c6ff5:5:1798696573154', '{"actor":"user:oliver","subject":"request:01a2caab-98cf-77f0-9b88-de36ce8c6ff5","before":{"erased":false},"after":{"erased":true},"salt":"Sq27WHf559t2i6McH8hb4Q=="}', '{"position":20,"type":"request.erased","at":"2026-12-31T05:56:13.160Z","approvalId":null,"payloadHash":"cd949aa857b46b8e3a9b3adb64f9298e93e068dcf503ef09d7fb246127f2ede1"}', '51b3bf01a047867200818011bab20e3dea0a0aef96c0b6362fbc5633d17781b6', '863b888a6fa9120cea7be14109356913c2acb2a2144e46706427690fed9d9864');
INSERT INTO public.admin_log VALUES (22, '2026-12-31 05:56:13.404+00', 'policy.created', 'user:oliver', 'policy:shared', NULL, NULL, '{"actor":"user:oliver","subject":"policy:shared","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":null},{"from":["user:bob@example.com","user:carol@example.com"],"min":null,"when":{"path":"/area","op":"eq","value":"keys"}}],"shareVotes":true}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"E+ITXXeQEmG6xefvoZS/Zw=="}', '{"position":22,"type":"policy.created","at":"2026-12-31T05:56:13.404Z","approvalId":null,"payloadHash":"aaaebc27f00a25c9a890e6eba1373356888053723ee1dbde343fc1d6e18ef9a2"}', '8b45b79abb2d383512821ae264b1f69f7593664b61499546877bedb5c0f596a6', 'd5c8f3b1ed36229df426f9def1f0551241c37bd3aa187c1760374f4382d0f799');
INSERT INTO public.admin_log VALUES (21, '2026-12-31 05:56:13.37+00', 'policy.created', 'user:oliver', 'policy:routed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:routed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Manager","rules":[{"from":["manager"],"min":null,"fallback":["user:carol@example.com"]}]},{"name":"Review","anyOf":[[{"from":["user:jürgen@example.com"],"min":null}],[{"from":["group:plat{/suffix}"],"min":2,"fallback":["group:platform"]}]]}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"zFOJa/4HSRZb/u7ZBEHhmQ=="}', '{"position":21,"type":"policy.created","at":"2026-12-31T05:56:13.370Z","approvalId":null,"payloadHash":"3df6672a3571c8fd6127b2dfea75e2938ab1c4249872350b3a26e05182710a06"}', '863b888a6fa9120cea7be14109356913c2acb2a2144e46706427690fed9d9864', '8b45b79abb2d383512821ae264b1f69f7593664b61499546877bedb5c0f596a6');
INSERT INTO public.admin_log VALUES (23, '2026-12-31 05:56:13.494+00', 'policy.created', 'user:oliver', 'policy:commands', NULL, NULL, '{"actor":"user:oliver","subject":"policy:commands","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null,"examples":[{"name":"Status","context":{"command":"git status"},"expect":{"status":"approved"}}]},"salt":"i1unpBw0UrlgXMoXhaMTFg=="}', '{"position":23,"type":"policy.created","at":"2026-12-31T05:56:13.494Z","approvalId":null,"payloadHash":"9b6e3a6e0f41ad589a56d0945ccd7f4cd7e1e3a5736924cde07f2ebe3ca23a39"}', 'd5c8f3b1ed36229df426f9def1f0551241c37bd3aa187c1760374f4382d0f799', '45ea214e7c16f9ef1aebfdf71217c6aff6bf9b0e47e25fcc44783e14fbbc635d');
INSERT INTO public.admin_log VALUES (24, '2026-12-31 05:56:13.536+00', 'policy.created', 'user:oliver', 'policy:timed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:timed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":172800000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"BZZ+EYtZ26GSkq7AF3JcPQ=="}', '{"position":24,"type":"policy.created","at":"2026-12-31T05:56:13.536Z","approvalId":null,"payloadHash":"e126a3cf07bc1113c4fc244c5456c4b2f656a7734baa493262cfa16e22e098d8"}', '45ea214e7c16f9ef1aebfdf71217c6aff6bf9b0e47e25fcc44783e14fbbc635d', 'f39f54090fd965dd8bd84534091994afa1e03c333bfad0b34c5c9d72f936c081');
INSERT INTO public.admin_log VALUES (25, '2026-12-31 05:56:13.559+00', 'account.invited', 'user:oliver', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:reporter@example.com","before":null,"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"link":"shown"},"salt":"OC7Kpn6S1LDZH6foDq3NYw=="}', '{"position":25,"type":"account.invited","at":"2026-12-31T05:56:13.559Z","approvalId":null,"payloadHash":"2bc752d8d53f5f0750530f86f69a9de49f9da35483d9f3af89dfd41b511f383c"}', 'f39f54090fd965dd8bd84534091994afa1e03c333bfad0b34c5c9d72f936c081', '7a72749db76f6ded3e752cd55296bdc7d31af5a80c657ee8e27c0676733e3cc2');
INSERT INTO public.admin_log VALUES (26, '2026-12-31 05:56:13.922+00', 'account.activated', 'user:reporter@example.com', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:reporter@example.com","subject":"user:reporter@example.com","before":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true},"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"ZnFaFTrmU2FoYkxqrlNELg=="}', '{"position":26,"type":"account.activated","at":"2026-12-31T05:56:13.922Z","approvalId":null,"payloadHash":"48b8fc73a2e97bcf216321b26187460a0e3d01772aff49e64714916463ec5e92"}', '7a72749db76f6ded3e752cd55296bdc7d31af5a80c657ee8e27c0676733e3cc2', 'f1b422da6b2221125451fab2f4bc350367b6d9f90918a198c79c939b64ca95e3');
INSERT INTO public.admin_log VALUES (27, '2026-12-31 05:56:14.391+00', 'account.updated', 'user:oliver', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:reporter@example.com","before":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true},"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"manager":"user:local@example.com"},"salt":"2GuvNS2Rq5kVLifYKgjHXA=="}', '{"position":27,"type":"account.updated","at":"2026-12-31T05:56:14.391Z","approvalId":null,"payloadHash":"96fdf25d68d8cddf5d361a06c164f119a454785fd54268be41fb179274fbde9d"}', 'f1b422da6b2221125451fab2f4bc350367b6d9f90918a198c79c939b64ca95e3', '9928fa9d11bb26a2047b00340661546c90632ef2255ad6898b8f5533f0002a4e');
INSERT INTO public.admin_log VALUES (29, '2026-12-31 05:56:15.605+00', 'person.signed-out', 'user:oliver', 'user:(erased 852cb7c1)', NULL, '1c1a8c9ffb5449f2b609826effd82429', '{"actor":"user:oliver","subject":"user:(erased 852cb7c1)","before":null,"after":null,"salt":"zHqs0HOhNJj2/7ZvG9wEow=="}', '{"position":29,"type":"person.signed-out","at":"2026-12-31T05:56:15.605Z","approvalId":null,"payloadHash":"c3b123c108b35294e1285dc8d5fb4c55a78f0a252544fbb863d21b8d3be10e85"}', '2c90968170e1bd897e016639a38bd1204771a3ae5a9af0ed7393d376a33e0ad3', '6fa25b5c6390c3fdd1cde40ad7d8c6be37fa58755efee2dbc8b3a9d42d19f27a');
INSERT INTO public.admin_log VALUES (32, '2026-12-31 05:56:15.95+00', 'policy.created', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"vN2vjpbMJ+x8Y2k7QpocTQ=="}', '{"position":32,"type":"policy.created","at":"2026-12-31T05:56:15.950Z","approvalId":null,"payloadHash":"41522c556d401eb4effbbdf1676cf235f2b3d50905f5c72b47772e137a5cef63"}', 'b8bd829b31783c3981dc384c79e84c51f2c1e2d8a877ca561b26c5e886c3d224', '95bbf5a705a8576984a2d3e09e68d62a8c2ae4d56348fa979ce8ae32b8ff250e');
INSERT INTO public.admin_log VALUES (28, '2026-12-31 05:56:15.39+00', 'request.overridden', 'user:oliver', 'request:01a2caab-a18e-774e-8e59-6f3a91153b61', NULL, '01a2caab-a18e-774e-8e59-6f3a91153b61:2:1798696575385', '{"actor":"user:oliver","subject":"request:01a2caab-a18e-774e-8e59-6f3a91153b61","before":{"status":"pending"},"after":{"status":"approved"},"salt":"+PGRvAZ6hAyUlmy+4x8CQQ=="}', '{"position":28,"type":"request.overridden","at":"2026-12-31T05:56:15.390Z","approvalId":null,"payloadHash":"2a2af6c3e6283b3c79da5e3b8d897c5663779b5d0239862f1db97d33d4f7079c"}', '9928fa9d11bb26a2047b00340661546c90632ef2255ad6898b8f5533f0002a4e', '2c90968170e1bd897e016639a38bd1204771a3ae5a9af0ed7393d376a33e0ad3');
INSERT INTO public.admin_log VALUES (30, '2026-12-31 05:56:15.733+00', 'person.erased', 'user:oliver', 'user:(erased 852cb7c1)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased 852cb7c1)","before":null,"after":{"reason":"Asked for","complete":false},"salt":"K5tuAIooYc4oJKaRQRgJ7w=="}', '{"position":30,"type":"person.erased","at":"2026-12-31T05:56:15.733Z","approvalId":null,"payloadHash":"ac35b5e528578163c7b35008ee9c3a9a153557018a19e20ee5002c1658d1dc15","erased":{"29":"9f72974b7772e93c70771b1377ccaf0cad16477cb231ae75dead368fa2c36b95"}}', '6fa25b5c6390c3fdd1cde40ad7d8c6be37fa58755efee2dbc8b3a9d42d19f27a', '0e17631069424a9512aaf6f2c1068fb7d188c3b3a561d0fedd878d377c6b9570');
INSERT INTO public.admin_log VALUES (31, '2026-12-31 05:56:15.864+00', 'person.erased', 'user:oliver', 'user:(erased 852cb7c1)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased 852cb7c1)","before":null,"after":{"reason":"Asked for","requests":1,"complete":true},"salt":"hKMG6+3OimnV1YAC0ejjfg=="}', '{"position":31,"type":"person.erased","at":"2026-12-31T05:56:15.864Z","approvalId":null,"payloadHash":"edbd8d184b1e3686997d08152e597a22f853cd776ad47c8516f20cc1df85c93c","erased":{}}', '0e17631069424a9512aaf6f2c1068fb7d188c3b3a561d0fedd878d377c6b9570', 'b8bd829b31783c3981dc384c79e84c51f2c1e2d8a877ca561b26c5e886c3d224');
INSERT INTO public.admin_log VALUES (33, '2026-12-31 05:56:15.966+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"PNJ/swQgGgG1COg6JXJPuA=="}', '{"position":33,"type":"policy.updated","at":"2026-12-31T05:56:15.966Z","approvalId":null,"payloadHash":"75f8fc4e35054a377789ad6fe4e08a2ad024568a9a07439e700da86ad520cfa8"}', '95bbf5a705a8576984a2d3e09e68d62a8c2ae4d56348fa979ce8ae32b8ff250e', 'b04becd2f0ec562dcd196aed8f97a258534620a780ae5b16588384acd1951e7b');
INSERT INTO public.admin_log VALUES (34, '2026-12-31 05:56:15.978+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":3,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"nwdu5cy+oDO1erL7BGMlTw=="}', '{"position":34,"type":"policy.updated","at":"2026-12-31T05:56:15.978Z","approvalId":null,"payloadHash":"2ed8213559684cc06adfa2aa5b68adb8ef3724675bc144e67e62d39fe6ac7f7c"}', 'b04becd2f0ec562dcd196aed8f97a258534620a780ae5b16588384acd1951e7b', '55176356824b0d2d8c13af1fb65498eacb57bf45da66d50e2f9a4ca9ed9ec251');
INSERT INTO public.admin_log VALUES (35, '2026-12-31 05:56:25.716+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:default":"in-app","channels:email:host":"127.0.0.1","channels:email:port":"47897","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 2)","channels:webhook:endpoints:gone:url":"(secret, version 2)","channels:webhook:endpoints:ok:url":"(secret, version 2)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 3)","channels:webhook:endpoints:gone:url":"(secret, version 3)","channels:webhook:endpoints:ok:url":"(secret, version 3)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"9yX93A5160ah4hj0lxDV7A=="}', '{"position":35,"type":"settings.changed","at":"2026-12-31T05:56:25.716Z","approvalId":null,"payloadHash":"1bb2638c1d1e72818bef8a47bd59ba1c5839e80cc17e63a55418c1535a892095"}', '55176356824b0d2d8c13af1fb65498eacb57bf45da66d50e2f9a4ca9ed9ec251', 'a06db35105afad0601c123fea37d48dcb302dba33d8b75d51c0261898e8b846e');
INSERT INTO public.admin_log VALUES (36, '2026-12-31 05:56:25.716+00', 'settings.changed', 'service:approvals-server', 'settings:Retention', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Retention","before":null,"after":{"retention:minimum":"365d"},"salt":"ZLYaX30fcb6ri7AfVAFDhg=="}', '{"position":36,"type":"settings.changed","at":"2026-12-31T05:56:25.716Z","approvalId":null,"payloadHash":"71c7113167a1fc308d3fed3d87826f7ca0cc47374e3e0cf01b64ee9e870996f5"}', 'a06db35105afad0601c123fea37d48dcb302dba33d8b75d51c0261898e8b846e', 'c0a4ff72ccc7b97f06785e8e0441afabe6c69f90fadb8e7b5d6c4141636b87db');
INSERT INTO public.admin_log VALUES (38, '2026-12-31 05:56:33.568+00', 'person.erased', 'user:oliver', 'user:(erased af842a11)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased af842a11)","before":null,"after":{"reason":"Asked for","complete":false},"salt":"H4ZK8pL/rtMbKreqZAlcjg=="}', '{"position":38,"type":"person.erased","at":"2026-12-31T05:56:33.568Z","approvalId":null,"payloadHash":"327e22bf437119799fddcd1d36e8845341ae9d232453e31c3efacc97dc9fd52f","erased":{"37":"0b2b5eb0763ab37e33136ed537cf8cba00d350d42cdb2414b09f29fa0b2cde76"}}', 'a52bced718a297815e2acb2f8db50555cac4cb48169d544d9e5f324a9932c1fd', '4b0211009123430b3dce6bf5ba50fcf6e0014269fae45dbad1456590743e6e9f');
INSERT INTO public.admin_log VALUES (37, '2026-12-31 05:56:33.278+00', 'person.signed-out', 'user:oliver', 'user:(erased af842a11)', NULL, '28bb2598aabc48dc80b8622bbc499d57', '{"actor":"user:oliver","subject":"user:(erased af842a11)","before":null,"after":null,"salt":"uXNo/rXH7m/a4doTjUA2lg=="}', '{"position":37,"type":"person.signed-out","at":"2026-12-31T05:56:33.278Z","approvalId":null,"payloadHash":"f468953d9d21ba09e60d86da92a527dc7f19d3b9ca6732896b59bc153c72b072"}', 'c0a4ff72ccc7b97f06785e8e0441afabe6c69f90fadb8e7b5d6c4141636b87db', 'a52bced718a297815e2acb2f8db50555cac4cb48169d544d9e5f324a9932c1fd');
INSERT INTO public.admin_log VALUES (39, '2026-12-31 05:56:33.66+00', 'person.erased', 'user:oliver', 'user:(erased af842a11)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased af842a11)","before":null,"after":{"reason":"Asked for","requests":0,"complete":true},"salt":"3FAcDrr6CpJq/v/XUInXIA=="}', '{"position":39,"type":"person.erased","at":"2026-12-31T05:56:33.660Z","approvalId":null,"payloadHash":"25bf6078a4e07de72325f20c47e59e88d099e74b180d94144bc0c661ae1f8734","erased":{}}', '4b0211009123430b3dce6bf5ba50fcf6e0014269fae45dbad1456590743e6e9f', '78025f6e47300d1bb1dfddf1af3ca5000232b76d0319ff5f3abd51319855662f');
INSERT INTO public.admin_log VALUES (40, '2026-12-31 05:56:36.756+00', 'settings.changed', 'service:approvals-server', 'settings:Approvals:Admin', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Approvals:Admin","before":null,"after":{"approvals:admin:approvers:0":"user:carol@example.com"},"salt":"4toMOBzztiiEvfqtO6a/Dw=="}', '{"position":40,"type":"settings.changed","at":"2026-12-31T05:56:36.756Z","approvalId":null,"payloadHash":"6368d9ed9a1a38f271bbb7eb24d8fab00548d74459179aae6271252d10f443bc"}', '78025f6e47300d1bb1dfddf1af3ca5000232b76d0319ff5f3abd51319855662f', '470a816c38fdafb31847cb41eea5f6413b4124e4da039cb698e4ff2d9293ff46');
INSERT INTO public.admin_log VALUES (41, '2026-12-31 05:56:36.756+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 3)","channels:webhook:endpoints:gone:url":"(secret, version 3)","channels:webhook:endpoints:ok:url":"(secret, version 3)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 4)","channels:webhook:endpoints:gone:url":"(secret, version 4)","channels:webhook:endpoints:ok:url":"(secret, version 4)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"JNqd2NAJwbnwhuRLXiK69g=="}', '{"position":41,"type":"settings.changed","at":"2026-12-31T05:56:36.756Z","approvalId":null,"payloadHash":"d3e8afe9b94a521a24ac01c20f1618c2f4849a01499264a93e5edaa37526750f"}', '470a816c38fdafb31847cb41eea5f6413b4124e4da039cb698e4ff2d9293ff46', 'f7e66f82df409ab63399fd5847584420b3ba4fad8055126b8c563580119c5d65');
INSERT INTO public.admin_log VALUES (42, '2026-12-31 05:56:40.777+00', 'policy.created', 'user:oliver', 'policy:applied', '01a2caac-02c9-76d4-98cc-79c9bd6f6372', NULL, '{"actor":"user:oliver","subject":"policy:applied","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"nT+0XOanUdJp6Pf+OP8sTQ=="}', '{"position":42,"type":"policy.created","at":"2026-12-31T05:56:40.777Z","approvalId":"01a2caac-02c9-76d4-98cc-79c9bd6f6372","payloadHash":"a2f69a9471e2720ca67b797ed83b346727d6c3a510c5064347d472a5cb671b3a"}', 'f7e66f82df409ab63399fd5847584420b3ba4fad8055126b8c563580119c5d65', 'b991d328ace9aaf671657e3747b07cbbad11d7d6683f9de2387fc3aa18e097c4');


--
-- Data for Name: admin_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_requests VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', '9e78fc27bbf9b130a4b8b919b70e5cd2c348494a70accea793965f167e59f6e5', NULL, false, NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2caac-0455-7319-92af-78a39a318bab', '3360e977bf9f660b18769f8cc63b10c44916661635528b1b2e6c2a55bbaae532', NULL, false, NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', '3f97a04d6c59afa2a86405cce5f3e928878345ae5715e1182db2e97805b77193', NULL, false, NULL, false, NULL);


--
-- Data for Name: api_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.api_keys VALUES ('01a2caab-7473-7102-86d6-38bd4fc5d256', 'nightly', '07be1bcff677e08d457e7c280ec324bba9a2af6fa5628f240f0ec62ad38d5258', 'ak_vDLP0', '{requester}', '{platform}', 'user:oliver', '2026-12-31 05:56:03.843+00', NULL, '2026-12-31 05:56:03.907+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: approval_allowances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_allowances VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', '623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83', '2027-01-01 05:56:12.878+00', 3);


--
-- Data for Name: approval_assignees; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_assignees VALUES ('01a2caab-9149-7670-9a8b-5119eb15ecf7', true, 3, '2026-12-31 05:56:11.209+00', '2035-12-29 05:56:11.209+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-919b-762d-900c-7b880b84b08e', true, 0, '2026-12-31 05:56:11.291+00', NULL, NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-919b-762d-900c-7b880b84b08e', true, 0, '2026-12-31 05:56:11.291+00', NULL, NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-91ac-76b5-9721-eeb6ad234cbf', true, 1, '2026-12-31 05:56:11.362+00', '2035-12-29 05:56:11.362+00', NULL, 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', false, 1, '2026-12-31 05:56:11.378+00', NULL, '2026-12-31 05:56:11.386+00', 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', false, 1, '2026-12-31 05:56:11.378+00', NULL, '2026-12-31 05:56:11.386+00', 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', false, 1, '2026-12-31 05:56:11.467+00', NULL, '2026-12-31 05:56:11.551+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', false, 1, '2026-12-31 05:56:11.467+00', NULL, '2026-12-31 05:56:11.551+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', false, 1, '2026-12-31 05:56:11.467+00', NULL, '2026-12-31 05:56:11.551+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', false, 1, '2026-12-31 05:56:11.467+00', NULL, '2026-12-31 05:56:11.551+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', false, 1, '2026-12-31 05:56:11.65+00', NULL, '2026-12-31 05:56:11.677+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', false, 1, '2026-12-31 05:56:11.689+00', NULL, '2026-12-31 05:56:11.733+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', false, 1, '2026-12-31 05:56:11.689+00', NULL, '2026-12-31 05:56:11.733+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', false, 1, '2026-12-31 05:56:11.689+00', NULL, '2026-12-31 05:56:11.733+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', false, 1, '2026-12-31 05:56:11.689+00', NULL, '2026-12-31 05:56:11.733+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', true, 1, '2026-12-31 05:56:11.746+00', '2035-12-29 05:56:11.746+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', true, 1, '2026-12-31 05:56:11.746+00', '2035-12-29 05:56:11.746+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', true, 1, '2026-12-31 05:56:11.796+00', '2035-12-29 05:56:11.796+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', true, 1, '2026-12-31 05:56:11.796+00', '2035-12-29 05:56:11.796+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', true, 1, '2026-12-31 05:56:11.831+00', '2035-12-29 05:56:11.831+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', true, 1, '2026-12-31 05:56:11.831+00', '2035-12-29 05:56:11.831+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', true, 1, '2026-12-31 05:56:11.831+00', '2035-12-29 05:56:11.831+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', true, 1, '2026-12-31 05:56:11.898+00', '2035-12-29 05:56:11.898+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', true, 1, '2026-12-31 05:56:11.898+00', '2035-12-29 05:56:11.898+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', true, 1, '2026-12-31 05:56:11.898+00', '2035-12-29 05:56:11.898+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', true, 1, '2026-12-31 05:56:11.934+00', '2035-12-29 05:56:11.934+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', true, 1, '2026-12-31 05:56:11.934+00', '2035-12-29 05:56:11.934+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', false, 1, '2026-12-31 05:56:11.934+00', '2035-12-29 05:56:11.934+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', true, 1, '2026-12-31 05:56:11.979+00', '2035-12-29 05:56:11.979+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', true, 1, '2026-12-31 05:56:11.979+00', '2035-12-29 05:56:11.979+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', true, 1, '2026-12-31 05:56:11.979+00', '2035-12-29 05:56:11.979+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', false, 1, '2026-12-31 05:56:11.979+00', '2035-12-29 05:56:11.979+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', true, 1, '2026-12-31 05:56:12.005+00', '2035-12-29 05:56:12.005+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', false, 1, '2026-12-31 05:56:12.038+00', '2035-12-29 05:56:12.038+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', false, 1, '2026-12-31 05:56:12.038+00', '2035-12-29 05:56:12.038+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', true, 1, '2026-12-31 05:56:12.038+00', '2035-12-29 05:56:12.038+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', true, 1, '2026-12-31 05:56:12.038+00', '2035-12-29 05:56:12.038+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', false, 1, '2026-12-31 05:56:12.071+00', NULL, '2026-12-31 05:56:12.117+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', false, 1, '2026-12-31 05:56:12.071+00', NULL, '2026-12-31 05:56:12.117+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', false, 1, '2026-12-31 05:56:12.071+00', NULL, '2026-12-31 05:56:12.117+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', false, 1, '2026-12-31 05:56:12.071+00', NULL, '2026-12-31 05:56:12.117+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', false, 1, '2026-12-31 05:56:12.071+00', NULL, '2026-12-31 05:56:12.117+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', true, 1, '2026-12-31 05:56:12.188+00', '2035-12-29 05:56:12.188+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', false, 1, '2026-12-31 05:56:12.194+00', NULL, '2026-12-31 05:56:12.198+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', false, 1, '2026-12-31 05:56:12.194+00', NULL, '2026-12-31 05:56:12.198+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', true, 1, '2026-12-31 05:56:12.203+00', '2035-12-29 05:56:12.203+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', true, 1, '2026-12-31 05:56:12.203+00', '2035-12-29 05:56:12.203+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', true, 1, '2026-12-31 05:56:12.203+00', '2035-12-29 05:56:12.203+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', true, 1, '2026-12-31 05:56:12.203+00', '2035-12-29 05:56:12.203+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9552-7812-ba1f-1f492956ad89', false, 1, '2026-12-31 05:56:12.242+00', NULL, '2026-12-31 05:56:12.251+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9566-78b8-ad9f-91518733580a', false, 1, '2026-12-31 05:56:12.262+00', NULL, '2026-12-31 05:56:12.27+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94e4-710c-998a-5eb86d56716c', false, 1, '2026-12-31 05:56:12.132+00', NULL, '2026-12-31 05:56:12.689+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-94ed-709d-b81e-92a752740781', false, 1, '2026-12-31 05:56:12.141+00', NULL, '2026-12-31 05:56:12.762+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', false, 1, '2026-12-31 05:56:12.161+00', NULL, '2026-12-31 05:56:13.366+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-957c-7f53-8c13-c9b0a95086f5', false, 1, '2026-12-31 05:56:12.284+00', NULL, '2026-12-31 05:56:12.307+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-95a8-7181-a791-bafd601ec0dc', false, 1, '2026-12-31 05:56:12.328+00', NULL, '2026-12-31 05:56:12.345+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', false, 1, '2026-12-31 05:56:12.387+00', NULL, '2026-12-31 05:56:12.387+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', true, 1, '2026-12-31 05:56:12.398+00', '2035-12-29 05:56:12.398+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', false, 1, '2026-12-31 05:56:12.41+00', NULL, '2026-12-31 05:56:12.42+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', true, 1, '2026-12-31 05:56:12.429+00', '2035-12-29 05:56:12.429+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', false, 1, '2026-12-31 05:56:12.429+00', '2035-12-29 05:56:12.429+00', NULL, 'user:list@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', true, 1, '2026-12-31 05:56:12.449+00', '2035-12-29 05:56:12.449+00', NULL, 'user:away@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', true, 1, '2026-12-31 05:56:12.449+00', '2035-12-29 05:56:12.449+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9629-758b-82cb-af57224afb51', false, 1, '2026-12-31 05:56:12.457+00', NULL, '2026-12-31 05:56:12.47+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9629-758b-82cb-af57224afb51', false, 1, '2026-12-31 05:56:12.457+00', NULL, '2026-12-31 05:56:12.47+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9629-758b-82cb-af57224afb51', false, 1, '2026-12-31 05:56:12.457+00', NULL, '2026-12-31 05:56:12.47+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9629-758b-82cb-af57224afb51', false, 1, '2026-12-31 05:56:12.457+00', NULL, '2026-12-31 05:56:12.47+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', false, 1, '2026-12-31 05:56:12.476+00', NULL, '2026-12-31 05:56:12.481+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', false, 1, '2026-12-31 05:56:12.486+00', NULL, '2026-12-31 05:56:12.49+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', false, 1, '2026-12-31 05:56:12.497+00', NULL, '2026-12-31 05:56:12.503+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', true, 1, '2026-12-31 05:56:12.517+00', '2035-12-29 05:56:12.517+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', true, 1, '2026-12-31 05:56:12.517+00', '2035-12-29 05:56:12.517+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', false, 1, '2026-12-31 05:56:12.575+00', NULL, '2026-12-31 05:56:12.588+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', true, 1, '2026-12-31 05:56:12.188+00', '2035-12-29 05:56:12.188+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', false, 1, '2026-12-31 05:56:12.846+00', NULL, '2026-12-31 05:56:12.878+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-97e9-7bd4-9fcf-a7b1a231a010', false, 1, '2026-12-31 05:56:12.979+00', NULL, '2026-12-31 05:56:12.979+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', false, 1, '2026-12-31 05:56:13.016+00', NULL, '2026-12-31 05:56:13.016+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', false, 1, '2026-12-31 05:56:13.05+00', NULL, '2026-12-31 05:56:13.058+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98ac-7234-80a2-ee6b5a871fd1', false, 1, '2026-12-31 05:56:13.1+00', NULL, '2026-12-31 05:56:13.1+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', false, 1, '2026-12-31 05:56:13.106+00', '2035-12-29 05:56:13.106+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', true, 1, '2026-12-31 05:56:13.106+00', '2035-12-29 05:56:13.106+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', false, 1, '2026-12-31 05:56:13.126+00', NULL, '2026-12-31 05:56:13.13+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', false, 1, '2026-12-31 05:56:13.135+00', NULL, '2026-12-31 05:56:13.139+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', false, 1, '2026-12-31 05:56:13.167+00', NULL, '2026-12-31 05:56:13.181+00', 'group:local-team');
INSERT INTO public.approval_assignees VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', false, 1, '2026-12-31 05:56:13.167+00', NULL, '2026-12-31 05:56:13.181+00', 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9936-7707-9f9c-862213645a43', true, 1, '2026-12-31 05:56:13.238+00', '2035-12-29 05:56:13.238+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9936-7707-9f9c-862213645a43', false, 1, '2026-12-31 05:56:13.238+00', '2035-12-29 05:56:13.238+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9936-7707-9f9c-862213645a43', false, 1, '2026-12-31 05:56:13.238+00', '2035-12-29 05:56:13.238+00', NULL, 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', false, 1, '2026-12-31 05:56:13.248+00', NULL, '2026-12-31 05:56:13.252+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', false, 1, '2026-12-31 05:56:13.248+00', NULL, '2026-12-31 05:56:13.252+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', false, 1, '2026-12-31 05:56:13.248+00', NULL, '2026-12-31 05:56:13.252+00', 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', false, 1, '2026-12-31 05:56:13.326+00', NULL, '2026-12-31 05:56:13.33+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', true, 1, '2026-12-31 05:56:13.347+00', '2035-12-29 05:56:13.347+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', true, 1, '2026-12-31 05:56:13.347+00', '2035-12-29 05:56:13.347+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', false, 1, '2026-12-31 05:56:12.161+00', NULL, '2026-12-31 05:56:13.366+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', true, 1, '2026-12-31 05:56:15.197+00', '2035-12-29 05:56:15.197+00', NULL, 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', false, 1, '2026-12-31 05:56:15.197+00', '2035-12-29 05:56:15.197+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', false, 1, '2026-12-31 05:56:15.197+00', '2035-12-29 05:56:15.197+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', true, 1, '2026-12-31 05:56:15.235+00', '2035-12-29 05:56:15.235+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', false, 1, '2026-12-31 05:56:15.235+00', '2035-12-29 05:56:15.235+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', false, 1, '2026-12-31 05:56:15.235+00', '2035-12-29 05:56:15.235+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', false, 1, '2026-12-31 05:56:15.264+00', '2035-12-29 05:56:15.264+00', NULL, 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', true, 1, '2026-12-31 05:56:15.264+00', '2035-12-29 05:56:15.264+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', true, 1, '2026-12-31 05:56:15.264+00', '2035-12-29 05:56:15.264+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', false, 1, '2026-12-31 05:56:15.264+00', '2035-12-29 05:56:15.264+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', false, 1, '2026-12-31 05:56:15.315+00', NULL, '2026-12-31 05:56:15.325+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', false, 1, '2026-12-31 05:56:15.315+00', NULL, '2026-12-31 05:56:15.325+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a163-7a59-9bf9-6b3546d8f110', true, 1, '2026-12-31 05:56:15.331+00', '2035-12-29 05:56:15.331+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a170-7c05-a760-20217f8c7e6e', false, 1, '2026-12-31 05:56:15.344+00', NULL, '2026-12-31 05:56:15.344+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a17e-757a-89c3-3ecf034ab87e', true, 1, '2026-12-31 05:56:15.358+00', '2035-12-29 05:56:15.358+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a188-72f8-bd18-a6e50fe5ea97', false, 1, '2026-12-31 05:56:15.368+00', NULL, '2026-12-31 05:56:15.368+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a18e-774e-8e59-6f3a91153b61', false, 1, '2026-12-31 05:56:15.374+00', NULL, '2026-12-31 05:56:15.385+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', false, 1, '2026-12-31 05:56:15.393+00', NULL, '2026-12-31 05:56:15.398+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', false, 1, '2026-12-31 05:56:15.421+00', NULL, '2026-12-31 05:56:15.427+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', false, 1, '2026-12-31 05:56:15.443+00', NULL, '2026-12-31 05:56:15.447+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', false, 1, '2026-12-31 05:56:15.467+00', NULL, '2026-12-31 05:56:15.477+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', false, 1, '2026-12-31 05:56:15.502+00', NULL, '2026-12-31 05:56:15.509+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a21b-75ca-8edc-fef450d7db1c', true, 1, '2026-12-31 05:56:15.515+00', '2027-01-01 05:56:15.515+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', true, 1, '2026-12-31 05:56:15.52+00', '2027-01-01 05:56:15.52+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', false, 1, '2026-12-31 05:56:15.52+00', '2027-01-01 05:56:15.52+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', false, 1, '2026-12-31 05:56:15.524+00', '2027-01-01 05:56:15.524+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', true, 1, '2026-12-31 05:56:15.524+00', '2027-01-01 05:56:15.524+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', true, 1, '2026-12-31 05:56:15.536+00', '2027-01-01 05:56:15.536+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', false, 1, '2026-12-31 05:56:15.536+00', '2027-01-01 05:56:15.536+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', false, 1, '2026-12-31 05:56:15.541+00', '2027-01-02 05:56:15.545+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', true, 1, '2026-12-31 05:56:15.541+00', '2027-01-02 05:56:15.545+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', false, 1, '2026-12-31 05:56:15.443+00', NULL, '2026-12-31 05:56:15.447+00', 'user:(erased 82e887ec)');
INSERT INTO public.approval_assignees VALUES ('01a2caac-0455-7319-92af-78a39a318bab', true, 1, '2026-12-31 05:56:40.689+00', '2027-01-03 05:56:40.689+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', false, 1, '2026-12-31 05:56:40.378+00', NULL, '2026-12-31 05:56:40.709+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', false, 1, '2026-12-31 05:56:40.634+00', NULL, '2026-12-31 05:56:40.719+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', true, 1, '2026-12-31 05:56:45.51+00', '2026-12-31 05:56:48.51+00', NULL, 'user:nobody');


--
-- Data for Name: approval_audit_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9149-7670-9a8b-5119eb15ecf7', 1, '2026-12-31 05:56:11.209+00', 1, '850', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wRs+/1JUT1lmKrgX75LCnA==","event":{"id":"01a2caab-9149-7670-9a8b-5119eb15ecf7","request":{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.209Z","autoApproval":null}}', '{"approvalId":"01a2caab-9149-7670-9a8b-5119eb15ecf7","version":1,"type":"requested","at":"2026-12-31T05:56:11.209Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e23705965b5b1089231d68bab1bdca472b8143ac873d3208bfdd1c003842a34a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd309b6e80fed396f78503a82d676bc9eed87723f566e57404d91722575cb333e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-919b-762d-900c-7b880b84b08e', 1, '2026-12-31 05:56:11.291+00', 2, '851', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"yBCZLnAvS6qnxNIYUdoaNA==","event":{"id":"01a2caab-919b-762d-900c-7b880b84b08e","request":{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":null,"autoApproval":null}}', '{"approvalId":"01a2caab-919b-762d-900c-7b880b84b08e","version":1,"type":"requested","at":"2026-12-31T05:56:11.291Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3a7fd58f3ed1da35d82c34dd5f645cefc7585627e857f53e060ce0dee7a7c396"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f77fae0208ef0fb5bcc2bef630a60d4efdfbf1c35d55e3dc265dd600a5a3aa28', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-91ac-76b5-9721-eeb6ad234cbf', 1, '2026-12-31 05:56:11.362+00', 3, '852', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"2QQqYKQM6g16QnizpNzvbg==","event":{"id":"01a2caab-91ac-76b5-9721-eeb6ad234cbf","request":{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.362Z","autoApproval":null}}', '{"approvalId":"01a2caab-91ac-76b5-9721-eeb6ad234cbf","version":1,"type":"requested","at":"2026-12-31T05:56:11.362Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"dacaa13734963c80cc53e40b6b0bec3d60c9ac920fc0aa40e66582fe897ce164"}', '0000000000000000000000000000000000000000000000000000000000000000', '040a607ed3e573423b1929642a91a86125913c9cc4d9c303ed8064363172019f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', 1, '2026-12-31 05:56:11.378+00', 4, '853', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"3iZbMnvuEK9abZoQ3tIPhw==","event":{"id":"01a2caab-91f2-7e07-8e13-fd20ae4ba077","request":{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.378Z","autoApproval":null}}', '{"approvalId":"01a2caab-91f2-7e07-8e13-fd20ae4ba077","version":1,"type":"requested","at":"2026-12-31T05:56:11.378Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a70e2390b806f116f2dbf6de0b17078539fa4bdd5b8408234f1ff90ffae07e9a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b5dc6329e2c181e95cf3ad93b1c2f932af0d201679c45411ecbf17089f47a3e4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', 2, '2026-12-31 05:56:11.386+00', 5, '855', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"ZrtX6BANffgVytTDKaXxLQ==","event":{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[]}}', '{"approvalId":"01a2caab-91f2-7e07-8e13-fd20ae4ba077","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.386Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e3da6cb02b21424b02b170fd6e4bfd9ffd297eff5e11988314ef85765e15896f"}', 'b5dc6329e2c181e95cf3ad93b1c2f932af0d201679c45411ecbf17089f47a3e4', '98db4a0158c12a01a8006193316e0a8320a33edab2c026b7d9f526291cbf7caa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', 3, '2026-12-31 05:56:11.386+00', 6, '855', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"KuXRxRKr3zK1rFlZr3YU4Q==","event":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-91f2-7e07-8e13-fd20ae4ba077","version":3,"type":"decided","at":"2026-12-31T05:56:11.386Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0b03c8d068abc842efec12a70d04d3835e1cf74043ca59308bc0368908000c68"}', '98db4a0158c12a01a8006193316e0a8320a33edab2c026b7d9f526291cbf7caa', 'af73fe813f7c784fbfdf287ae2f7b9596698a07c81cd606b9812ca3d97ff7f6c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', 2, '2026-12-31 05:56:11.803+00', 23, '874', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"awufdeudey7399DK3y4U8Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9394-7f95-9534-e9495b13edea","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.803Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c483b970c5af07a2dba9da010ce1382614d44110a460367f6c6c260c93ae75eb"}', 'f49a7e80dabf1c5eb4e064eef5c6cf1db5085faac6894d1d66784aa379e85514', '47078285467f9160b410437ac61fba6d1e9a8a3a5bf89df894a21160953bb16b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', 3, '2026-12-31 05:56:12.588+00', 99, '956', 'decided', NULL, '{"approvalId":"01a2caab-969a-7684-a074-322ca58d85f6","version":3,"type":"decided","at":"2026-12-31T05:56:12.588Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"d9126552f3c28a6d5869f2bc601c437ec94d7ed501f98f10ef03dbb36b448807"}', '4826d7dba87ca63299d9c5f6324a9ebf50ec675c6e6cd7aa2276179caa26a887', '29135a4de3782419343271fd8a9d3931ffaa27ef1beca29dd8b2239c7269fba6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 1, '2026-12-31 05:56:11.467+00', 7, '856', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"vszo0T4I1nrxTqc26EdbDA==","event":{"id":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","request":{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.467Z","autoApproval":null}}', '{"approvalId":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","version":1,"type":"requested","at":"2026-12-31T05:56:11.467Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f6205ff370b8bfe742c1518d034c81151442c1b1953375a5af1499a29e87db54"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f5bcbeb30138bfafd102d1b2dbce1bf21ea18d38e9d02979aa70325f83710eb5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 2, '2026-12-31 05:56:11.48+00', 8, '858', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"bivNzWz6SXzM+aIzd3Ax6A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.480Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e38873750cd6ee3490bb0b888be1f6f66def715320a06b8705f606356a8e3601"}', 'f5bcbeb30138bfafd102d1b2dbce1bf21ea18d38e9d02979aa70325f83710eb5', '93f3f48c0462f4ddde9c296b00b8c87f3895507177a23334d30daa925baf83e3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 3, '2026-12-31 05:56:11.551+00', 9, '859', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"X8+Ry69hJco9r7h69PV6ig==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","version":3,"type":"vote-cast","at":"2026-12-31T05:56:11.551Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"25e67ae201d6cd04891495184036c95703844e4758a3fc840b5c803bf01d03ee"}', '93f3f48c0462f4ddde9c296b00b8c87f3895507177a23334d30daa925baf83e3', 'd9e9e3e6aa43a318a3270449e92dc513999f4756e2d9aff4f6d2f1e78ea26395', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 4, '2026-12-31 05:56:11.551+00', 10, '859', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"9RQ1+x7s9X4KHm/GdarCaA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false}}}', '{"approvalId":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","version":4,"type":"decided","at":"2026-12-31T05:56:11.551Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"f33f1d8189ccb82c0eaf3a8519444a9c26fb5610cf18dc93df3d2c9f4f9b50a9"}', 'd9e9e3e6aa43a318a3270449e92dc513999f4756e2d9aff4f6d2f1e78ea26395', '43c0811202cbf5972232b7265d8d7f04e0afbbf2ec20d130b8ff9b3907b429fe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 5, '2026-12-31 05:56:11.609+00', 11, '860', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QdK/P940fW1aAq+lMwQzOw==","event":{"by":"user:ann@example.com","text":"After the decision"}}', '{"approvalId":"01a2caab-924b-7812-8ab9-bc67e2cadfe4","version":5,"type":"commented","at":"2026-12-31T05:56:11.609Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fd1922e9fe8048763ffae2c9a030f0a2fc4736db927421fa982c9929569919de"}', '43c0811202cbf5972232b7265d8d7f04e0afbbf2ec20d130b8ff9b3907b429fe', '7e2c1a77383bed23cc90ee194ad48df23ab3f67cc9f647d683e942c21ff6632d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', 1, '2026-12-31 05:56:11.65+00', 12, '861', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6gtKglaY7kC0arwCqupofA==","event":{"id":"01a2caab-9302-7a74-a4ca-76300430f6f0","request":{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.650Z","autoApproval":null}}', '{"approvalId":"01a2caab-9302-7a74-a4ca-76300430f6f0","version":1,"type":"requested","at":"2026-12-31T05:56:11.650Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3a2dc6e35e407aca9a6199c50a35caea3f16b4a8d0ce15995e3ac2d86f46af13"}', '0000000000000000000000000000000000000000000000000000000000000000', '25590d7d04c31aebb9146d2b15a71e73812fba6be83dd17c39596c0ce38ac474', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', 2, '2026-12-31 05:56:11.677+00', 13, '863', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"p77pjofQDGpH2EIF6Baf0g==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9302-7a74-a4ca-76300430f6f0","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.677Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"571d2475e08b0676a3befe1105509e8a3a493710ac3b2f3d8cfebcc7e50d5705"}', '25590d7d04c31aebb9146d2b15a71e73812fba6be83dd17c39596c0ce38ac474', '1006b5c141c1cb85224aaff1d89973ff0339bf112bd4983b1aefd671d19a220e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', 3, '2026-12-31 05:56:11.677+00', 14, '863', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"3dZhhlmLM8e3unEujsotdQ==","event":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null}}', '{"approvalId":"01a2caab-9302-7a74-a4ca-76300430f6f0","version":3,"type":"decided","at":"2026-12-31T05:56:11.677Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"6e0e4914dad46a8543e14b7038a6efa6125252f12f5b113dac9ef4c66821e739"}', '1006b5c141c1cb85224aaff1d89973ff0339bf112bd4983b1aefd671d19a220e', '7a00f09fe7cf1a99352c0946b4a17210ae8dd0a4d48329b42a81462ae3345da0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', 1, '2026-12-31 05:56:11.689+00', 15, '865', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"W+9XBMqSC8S7T7VgEuJ0Jg==","event":{"id":"01a2caab-9329-7a9a-a92c-0b41a47d2a67","request":{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.689Z","autoApproval":null}}', '{"approvalId":"01a2caab-9329-7a9a-a92c-0b41a47d2a67","version":1,"type":"requested","at":"2026-12-31T05:56:11.689Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"be72798bef35216bf7f91c05119fb232a65cff3fb12d61fc37fc20890a83836b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'af812e8ae95dd3abf9278e6c05c378f471eb8ccedb888190fe6591af06c87288', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', 2, '2026-12-31 05:56:11.721+00', 16, '866', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BDO3X8yPPQ8IRbnw+w/TIQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2caab-9329-7a9a-a92c-0b41a47d2a67","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.721Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"1c23a9330112b93946e15db2ebc34a9fee47a5b8855d18f1d12c5c00add1f40f"}', 'af812e8ae95dd3abf9278e6c05c378f471eb8ccedb888190fe6591af06c87288', '4f1d8b5a76db28fac74a0cdf5973929ba9b6acd16c7340ded0da7a232da5aa2f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', 3, '2026-12-31 05:56:11.733+00', 17, '867', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"dpBD43WEp9F9khwJ6vGhkw==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2caab-9329-7a9a-a92c-0b41a47d2a67","version":3,"type":"vote-cast","at":"2026-12-31T05:56:11.733Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"ac48c1ce8bb6574baa8ed54a89774a30ea40443498d56a2a8df68f773c679555"}', '4f1d8b5a76db28fac74a0cdf5973929ba9b6acd16c7340ded0da7a232da5aa2f', '3fa0e6e2420b29bad8ab921c33a591d65e4c94215e924f49a416fe809f21041d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', 4, '2026-12-31 05:56:11.733+00', 18, '867', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"fiGtG2qhoWvxdeihYmSuhw==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9329-7a9a-a92c-0b41a47d2a67","version":4,"type":"decided","at":"2026-12-31T05:56:11.733Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"bffb3f9d5e0f8ea74c0c1d1e18fbcf4068683caf708271ef3b147224b9e9e28d"}', '3fa0e6e2420b29bad8ab921c33a591d65e4c94215e924f49a416fe809f21041d', '3ce8238bd29bf9fccb7c5d808a1c2e2f7b1a861192b089a7b9b3aee1bf353197', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', 1, '2026-12-31 05:56:11.746+00', 19, '869', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"+YnuFaD+3YKiSfZq5yhbpQ==","event":{"id":"01a2caab-9361-7bab-ba55-91a4cbaf44fd","request":{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.746Z","autoApproval":null}}', '{"approvalId":"01a2caab-9361-7bab-ba55-91a4cbaf44fd","version":1,"type":"requested","at":"2026-12-31T05:56:11.746Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1fa0c9390d9d171a9e5465d1081feb1fcaa8f76ff8e72c9d3bfbdecc0147c4ac"}', '0000000000000000000000000000000000000000000000000000000000000000', '0a20dd1ab7bbd1fc2822c7f7a13a1acae1ada708c31c4a28d1e30c1661e2bf40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', 2, '2026-12-31 05:56:11.754+00', 20, '871', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5kJCs4GXvctubpPeNMUc1g==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9361-7bab-ba55-91a4cbaf44fd","version":2,"type":"vote-cast","at":"2026-12-31T05:56:11.754Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d0048fb04e4773afc23d0149a2b6ceca68cf6e1518a5974b6d643644181dfb8f"}', '0a20dd1ab7bbd1fc2822c7f7a13a1acae1ada708c31c4a28d1e30c1661e2bf40', '48080f31c8848e7430239a889f6e65282eceff8612d036d8b3fb853305d5deb6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', 3, '2026-12-31 05:56:11.784+00', 21, '872', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"VEzt8eEs/ZBSw3/XK6pw5Q==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2caab-9361-7bab-ba55-91a4cbaf44fd","version":3,"type":"vote-retracted","at":"2026-12-31T05:56:11.784Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"da8af7a4323351dd05e368a878922ac9bd44fcf2e6f25c25962d47f027b4ee5d"}', '48080f31c8848e7430239a889f6e65282eceff8612d036d8b3fb853305d5deb6', '9697378e03cc004050cf96988c7b42219adcecf34d817707e86868183acc90c2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', 1, '2026-12-31 05:56:11.796+00', 22, '873', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ieG05oXswqQjppPJ7Xg4LQ==","event":{"id":"01a2caab-9394-7f95-9534-e9495b13edea","request":{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.796Z","autoApproval":null}}', '{"approvalId":"01a2caab-9394-7f95-9534-e9495b13edea","version":1,"type":"requested","at":"2026-12-31T05:56:11.796Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"316713fae35aa707109fa6ae6ae6570b876d22fe8cb32e6ef51d045fb2ec5b5a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f49a7e80dabf1c5eb4e064eef5c6cf1db5085faac6894d1d66784aa379e85514', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', 3, '2026-12-31 05:56:11.809+00', 24, '875', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ajzzn0QvDViTG9u19QCuBw==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2caab-9394-7f95-9534-e9495b13edea","version":3,"type":"vote-retracted","at":"2026-12-31T05:56:11.809Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"5cb39c2525a956d6ede2eccdd00a99cdd0dc8f23ede2a0dbe23d3e9bc6bb4fad"}', '47078285467f9160b410437ac61fba6d1e9a8a3a5bf89df894a21160953bb16b', '6a449025cdc59ac515464c598b804dfdc9571e9497d0771447518acd3caf8c87', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', 4, '2026-12-31 05:56:11.813+00', 25, '876', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NnmGOfS8aRHY9FNmufw64w==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9394-7f95-9534-e9495b13edea","version":4,"type":"vote-cast","at":"2026-12-31T05:56:11.813Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"a728d211e7738e5bdcf471b5e00935a9f1c66f4b74ecddf1bffe5ed96a2912a2"}', '6a449025cdc59ac515464c598b804dfdc9571e9497d0771447518acd3caf8c87', 'c93d99ecbb38af1a8e8fa4180f46813c2dfc7f6abbc45e51231b37a0425f99c5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', 1, '2026-12-31 05:56:11.831+00', 26, '877', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"eM1Rls0E5q6rpSguuI9cLg==","event":{"id":"01a2caab-93b6-7347-ac63-d780a334d6b4","request":{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.831Z","autoApproval":null}}', '{"approvalId":"01a2caab-93b6-7347-ac63-d780a334d6b4","version":1,"type":"requested","at":"2026-12-31T05:56:11.831Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fb9272ff9734678a0c9866c241074ef37e52849f74050bd220c3f27133d8506d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f6ecb9b759759fc0e70461b7c251d4b675b5fe519c929404c052ae04647eb9e5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', 2, '2026-12-31 05:56:11.852+00', 27, '878', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Er+RxSXQ8QWVXatx7ozmhA==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2caab-93b6-7347-ac63-d780a334d6b4","version":2,"type":"delegated","at":"2026-12-31T05:56:11.852Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4061485b2d01e2d8331d9d50b5ecf617ef8d1d123164682a6baf046fa6cdc86f"}', 'f6ecb9b759759fc0e70461b7c251d4b675b5fe519c929404c052ae04647eb9e5', '403f5b893107a1a97b7f84100815074484c8bf219d7a9266b3294d4430fc5aff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', 1, '2026-12-31 05:56:11.898+00', 28, '880', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Na5cF0qrWO3nzarn33XNkQ==","event":{"id":"01a2caab-93f8-7a6f-bea5-5cb401ab662c","request":{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.898Z","autoApproval":null}}', '{"approvalId":"01a2caab-93f8-7a6f-bea5-5cb401ab662c","version":1,"type":"requested","at":"2026-12-31T05:56:11.898Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3754aca6d646ace64a1b763fa4046b350e4073d77eaa11802a49575674fe38e5"}', '0000000000000000000000000000000000000000000000000000000000000000', '4612f7395d58d02f31e6ae6527ef4be4975fe415c9788bd2cb42d3d75376f68b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', 2, '2026-12-31 05:56:11.909+00', 29, '882', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"H9EtRhnGBcBi11blzph9Gg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2caab-93f8-7a6f-bea5-5cb401ab662c","version":2,"type":"delegated","at":"2026-12-31T05:56:11.909Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"54454317f05b2494fe9bbd8a380000289b92aaf1bf8302b57cf20bc7aacf22cb"}', '4612f7395d58d02f31e6ae6527ef4be4975fe415c9788bd2cb42d3d75376f68b', '625a86681de2b6d6377be991721ec3506e79492db9219f684843f39f1e269c1e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', 3, '2026-12-31 05:56:11.923+00', 30, '883', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"vaOrbzOF3m9wsE/Xh7zHjA==","event":{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2caab-93f8-7a6f-bea5-5cb401ab662c","version":3,"type":"vote-cast","at":"2026-12-31T05:56:11.923Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5646a0ee77ef1383a4ac95c13824d61164ed775abcb425f3cddb51f62ae80418"}', '625a86681de2b6d6377be991721ec3506e79492db9219f684843f39f1e269c1e', '172503c978a96bc23a9a10f0a541b2cad03c23e74dc8e92a828367d58d7ffebc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', 1, '2026-12-31 05:56:11.934+00', 31, '884', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CpW7zWDI6kvyAtWIQOv5Rg==","event":{"id":"01a2caab-941e-784a-82ab-52ad3fe371eb","request":{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.934Z","autoApproval":null}}', '{"approvalId":"01a2caab-941e-784a-82ab-52ad3fe371eb","version":1,"type":"requested","at":"2026-12-31T05:56:11.934Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1e060f285af6c2661da9aff7f669976529c3475a8435a4cf41956196a6eca962"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ae97daeb21bc9caebe20198fa572e3d7f1726907dea53b344a3b84e0c4ffacb6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', 2, '2026-12-31 05:56:11.94+00', 32, '885', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"f4Rwb/trHe6GWWeuAhdz7w==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2caab-941e-784a-82ab-52ad3fe371eb","version":2,"type":"delegated","at":"2026-12-31T05:56:11.940Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"84b6f28c25aad3ab9998f21defc187a606bc258567d1a355afec330a6b52977c"}', 'ae97daeb21bc9caebe20198fa572e3d7f1726907dea53b344a3b84e0c4ffacb6', 'edbc0ce7cee2d6946f19eda5d1ff82c43fd116fbd0c5b2e275a19c0a8f091c18', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', 3, '2026-12-31 05:56:11.95+00', 33, '886', 'delegation-revoked', '{"type":"delegation-revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"b7MzBeO3fsfZ2S2ZBQw1bA==","event":{"from":"user:bob@example.com","to":"user:dave"}}', '{"approvalId":"01a2caab-941e-784a-82ab-52ad3fe371eb","version":3,"type":"delegation-revoked","at":"2026-12-31T05:56:11.950Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d1261196b8ac5562035b9da5fefada9fbacc478780b13ab3594a748b041b4347"}', 'edbc0ce7cee2d6946f19eda5d1ff82c43fd116fbd0c5b2e275a19c0a8f091c18', '6bcc8c1c59198990eb5c3343cb49d9d8d88a070782e80a29e6b5af4d043b923f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', 4, '2026-12-31 05:56:11.973+00', 34, '887', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CTiE83/EpQwiIUxoUEV8sg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-941e-784a-82ab-52ad3fe371eb","version":4,"type":"vote-cast","at":"2026-12-31T05:56:11.973Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d104a1120ae540344b78512dfe133b5e8eb1fecfb5512eb6fd165596df886b48"}', '6bcc8c1c59198990eb5c3343cb49d9d8d88a070782e80a29e6b5af4d043b923f', '2b4ade8fd08f3c9cb2c46ab4232fae67214c82529f5741006f734c886cd3b06c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', 1, '2026-12-31 05:56:11.979+00', 35, '888', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6a7uARcaDSESsBALZ/cvvg==","event":{"id":"01a2caab-944b-7a6d-8f3a-0e3f20d79142","request":{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:11.979Z","autoApproval":null}}', '{"approvalId":"01a2caab-944b-7a6d-8f3a-0e3f20d79142","version":1,"type":"requested","at":"2026-12-31T05:56:11.979Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0e3b63a183480f1163f33a0eb395dd705cda4954f21cb030b6b9de736f6d0bca"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e809b79055e757a366e1274e099b731df204d1bca9f982afa0f733454c5fc46b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', 2, '2026-12-31 05:56:11.984+00', 36, '889', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"f1Lp8hzVnH96so9VknKYZg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2caab-944b-7a6d-8f3a-0e3f20d79142","version":2,"type":"delegated","at":"2026-12-31T05:56:11.984Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1010b10a293d6ac969171a8519ca08501be62569013548626e42ec1da171bb3d"}', 'e809b79055e757a366e1274e099b731df204d1bca9f982afa0f733454c5fc46b', '4eeb80e9db51a2477c9e9c24b64508631ebb4d29a14225fc28e89da85759cbf6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', 3, '2026-12-31 05:56:11.991+00', 37, '890', 'delegated', '{"type":"delegated","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"cKhfiLab49IT6AfK52uTkw==","event":{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"automatic":false}}', '{"approvalId":"01a2caab-944b-7a6d-8f3a-0e3f20d79142","version":3,"type":"delegated","at":"2026-12-31T05:56:11.991Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2f574077d2aa3879b8444310df7ac532d30d49d587bacacab11a06ec5ad858b5"}', '4eeb80e9db51a2477c9e9c24b64508631ebb4d29a14225fc28e89da85759cbf6', 'a4d054c5f4cf8cc35f3b5840950ed6ddc5b3bf380ff6cf81cf83f0315a4e0844', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', 4, '2026-12-31 05:56:11.996+00', 38, '891', 'vote-cast', '{"type":"vote-cast","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"UvYqk9PQzM0s1q1Pb0UFHQ==","event":{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2caab-944b-7a6d-8f3a-0e3f20d79142","version":4,"type":"vote-cast","at":"2026-12-31T05:56:11.996Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"91facbacf46944ac203bc064e04c0dec69e1cf49a9b04e117167f88174fac9e6"}', 'a4d054c5f4cf8cc35f3b5840950ed6ddc5b3bf380ff6cf81cf83f0315a4e0844', '68b1b5cef3dffc36aef305e950fcde286c0d37c229451ba3b41f8063c37296f2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', 1, '2026-12-31 05:56:12.005+00', 39, '892', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"DjyCU4pnGm4D06YIAer9kA==","event":{"id":"01a2caab-9465-766d-9fa4-30e80aeb1d79","request":{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.005Z","autoApproval":null}}', '{"approvalId":"01a2caab-9465-766d-9fa4-30e80aeb1d79","version":1,"type":"requested","at":"2026-12-31T05:56:12.005Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"67344b3994cface4f4a491fe7a97e029b38aad558abb27a60d895167ce239f25"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f89e78bb611efcef3ba67313b37ce02e8f5bcaeb2a400701bdceef13482042fa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', 2, '2026-12-31 05:56:12.011+00', 40, '893', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Sdl0Xz/toQX+lNFwICi9Ew==","event":{"by":"user:ann@example.com","text":"Please look"}}', '{"approvalId":"01a2caab-9465-766d-9fa4-30e80aeb1d79","version":2,"type":"commented","at":"2026-12-31T05:56:12.011Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d516ccbf4a1d75eb6234520444294fc9161c37aca38f219d62be649a433d5ab5"}', 'f89e78bb611efcef3ba67313b37ce02e8f5bcaeb2a400701bdceef13482042fa', 'ce8e0d9038308373b007f4faa8b51146b1de3bae00f601bce6c59dd84685e719', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', 3, '2026-12-31 05:56:12.016+00', 41, '894', 'commented', '{"type":"commented","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4ox++pcl9x4rDw0+GbgpZw==","event":{"by":"user:bob@example.com","text":"Why now?\nSecond line"}}', '{"approvalId":"01a2caab-9465-766d-9fa4-30e80aeb1d79","version":3,"type":"commented","at":"2026-12-31T05:56:12.016Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b50b4801c2433d6c9aaffd178b0a8cff4f35e5912d5afe00af5f479dfc7cb15e"}', 'ce8e0d9038308373b007f4faa8b51146b1de3bae00f601bce6c59dd84685e719', '1276d3f47faa3fd0774bed698421e271ddb4240d73f2531c0ab1b70aa0d0065b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', 4, '2026-12-31 05:56:12.025+00', 42, '896', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LklE5oMlwnZSaHoWhCiKFQ==","event":{"by":"user:ann@example.com","text":"Because ‘of’ it"}}', '{"approvalId":"01a2caab-9465-766d-9fa4-30e80aeb1d79","version":4,"type":"commented","at":"2026-12-31T05:56:12.025Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a8598189ca306a4503568c719b0d407ba6e35f109925f2506429e52b4250f978"}', '1276d3f47faa3fd0774bed698421e271ddb4240d73f2531c0ab1b70aa0d0065b', '6212cc0178e014b727c719ca235e7ef7a0f3fd210ae49a734e4214f45f5367a7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', 1, '2026-12-31 05:56:12.038+00', 43, '898', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Odej+rwkTseNqEqtd5H0rQ==","event":{"id":"01a2caab-9486-7523-bef4-2f9525ec9d9f","request":{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.038Z","autoApproval":null}}', '{"approvalId":"01a2caab-9486-7523-bef4-2f9525ec9d9f","version":1,"type":"requested","at":"2026-12-31T05:56:12.038Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e1ebb0c8d170fee44d0a804f58ce261c6d848f1fde01122e8a9057f0c3e18faa"}', '0000000000000000000000000000000000000000000000000000000000000000', '6640a72307e4505714ce5eb851c3e7c55d82f7c72221d2d7fa284f1a45e2f180', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', 2, '2026-12-31 05:56:12.054+00', 44, '899', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"qNV7HgMM9c5aCPxJwfyiNQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2caab-9486-7523-bef4-2f9525ec9d9f","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.054Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"6c4944a364d8d920afabe56b4561e11e0c19437c3af3377445ed9e1e010e472a"}', '6640a72307e4505714ce5eb851c3e7c55d82f7c72221d2d7fa284f1a45e2f180', '85288a3924145b5ff09c3ef48f5c6a4ded821a94ebaf9abfa8d7a095d24fa3b1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', 3, '2026-12-31 05:56:12.054+00', 45, '899', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"gbGNr29IMykvQX1m/aIkaw==","event":{"stage":1}}', '{"approvalId":"01a2caab-9486-7523-bef4-2f9525ec9d9f","version":3,"type":"stage-opened","at":"2026-12-31T05:56:12.054Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"9648e39298f3c31777545385f6ca2d0279fd3d31fc8dd8083c0ec2a4177bd324"}', '85288a3924145b5ff09c3ef48f5c6a4ded821a94ebaf9abfa8d7a095d24fa3b1', '3a524a24bd6842acfdf85f17bbd454a217856658a8c72c3ca5eeaade56dac55e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 1, '2026-12-31 05:56:12.071+00', 46, '900', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gQIwzuFf52ADZjEuT0cElQ==","event":{"id":"01a2caab-94a7-7d90-9557-437bfe568d0c","request":{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.071Z","autoApproval":null}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":1,"type":"requested","at":"2026-12-31T05:56:12.071Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bf9c7b694aa41bb9dc33fa0a8adaef8a78e9534eb602353f3c7ad6017a99ce24"}', '0000000000000000000000000000000000000000000000000000000000000000', '3aecbadaccb320769bb163db10ca5b312b11477a20f525b5cafdbe5366ad0e2e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 2, '2026-12-31 05:56:12.089+00', 47, '901', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"redhKBAqtCoZElyeNMDzkA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.089Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"44b87a6890145a9aa4a4aa14956bdb288b19a5e9924f177eb6a4f37671a0d543"}', '3aecbadaccb320769bb163db10ca5b312b11477a20f525b5cafdbe5366ad0e2e', '73a3981204b37ba464e7bc854c26c15e9f88f9cbd12b6d1c8e04828301b37032', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 3, '2026-12-31 05:56:12.089+00', 48, '901', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"K0f4JD7pWJADx3+gCkAlyg==","event":{"stage":1}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":3,"type":"stage-opened","at":"2026-12-31T05:56:12.089Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"ef9f5bd65a1a03e75672623883258e1a421c6eca4a91960fa29b13d5eb487b45"}', '73a3981204b37ba464e7bc854c26c15e9f88f9cbd12b6d1c8e04828301b37032', '08d98042ec846bf69196b8cc9b2c7c8fec6bf427863c498a44c028cf1248ab9e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 4, '2026-12-31 05:56:12.095+00', 49, '902', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xNNwQx9+CMiHY9GyRwyzPA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[]}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":4,"type":"vote-cast","at":"2026-12-31T05:56:12.095Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"dbd8ad2b4dfe24f71b32a08c9db636d3368d6f6d458c5deaf9a50342e17f446d"}', '08d98042ec846bf69196b8cc9b2c7c8fec6bf427863c498a44c028cf1248ab9e', '91af004abf3893fe5cb99d26b34ef714017d7c6a7b5cf169a9bd862b84345f76', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 5, '2026-12-31 05:56:12.117+00', 50, '903', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ulHEi9OPrQ2a4zqxLK5x1A==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":5,"type":"vote-cast","at":"2026-12-31T05:56:12.117Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"1d6a6ba15b80ea72cf4a29c28cdc050235b1a12ac7ef93b75f955ce8f31317fb"}', '91af004abf3893fe5cb99d26b34ef714017d7c6a7b5cf169a9bd862b84345f76', '42be6cc7e300e4f7f1ee62e810be6d87e6495ac7b16bf4a1a801a634452aceca', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 6, '2026-12-31 05:56:12.117+00', 51, '903', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"iEpbvj2hOy0vQcjYqke62g==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-94a7-7d90-9557-437bfe568d0c","version":6,"type":"decided","at":"2026-12-31T05:56:12.117Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"b321306081c416d95f8898e326765bbd350b125b0c136fb1d35eeaec143851e7"}', '42be6cc7e300e4f7f1ee62e810be6d87e6495ac7b16bf4a1a801a634452aceca', '1edff42f13c9c08590cb8830bccc2c885c387b8749205ec2b7cbae5269ac59ce', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94e4-710c-998a-5eb86d56716c', 1, '2026-12-31 05:56:12.132+00', 52, '904', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CVucbjc0JYLE6tF7LdTt1A==","event":{"id":"01a2caab-94e4-710c-998a-5eb86d56716c","request":{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-31T05:56:12.532Z","autoApproval":null}}', '{"approvalId":"01a2caab-94e4-710c-998a-5eb86d56716c","version":1,"type":"requested","at":"2026-12-31T05:56:12.132Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1f3959ba3dd53e086a2743c0f05a912605a4a77fb17f70c70ccb2ced56c09602"}', '0000000000000000000000000000000000000000000000000000000000000000', 'baae80a359965fea40dee7a327633a060278a1c604884f0a7986c10ef96df437', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94ed-709d-b81e-92a752740781', 1, '2026-12-31 05:56:12.141+00', 53, '905', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Cq3AyTumanKjvwR3ZVMI3g==","event":{"id":"01a2caab-94ed-709d-b81e-92a752740781","request":{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-31T05:56:12.541Z","autoApproval":null}}', '{"approvalId":"01a2caab-94ed-709d-b81e-92a752740781","version":1,"type":"requested","at":"2026-12-31T05:56:12.141Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"67dab283e27b6502488c858c4f5a5659957f410f033b86e687d6a20374dd4035"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e3618d1e79718684f98d02bfe8cf0782b9b49f87d022e5da8e504517b428b380', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', 1, '2026-12-31 05:56:12.161+00', 54, '908', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jyoA3LkM6tmUzmcDeX9V6Q==","event":{"id":"01a2caab-9501-7772-a80f-fe255ce6e0ac","request":{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-31T05:56:13.361Z","autoApproval":null}}', '{"approvalId":"01a2caab-9501-7772-a80f-fe255ce6e0ac","version":1,"type":"requested","at":"2026-12-31T05:56:12.161Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a806a23bc4ee20075e0d9f14028f18e6d3a244130c506d8e8e958789a3d06723"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cf9b17bc42408e489bfec09841d816f8060c558cc25c9a51a6cf9f7d0da0e8bc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', 1, '2026-12-31 05:56:12.188+00', 55, '909', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"PKjbQZU2eFR9kUHwoiC+MA==","event":{"id":"01a2caab-951c-7a16-bba3-f1d48efce3c4","request":{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.188Z","autoApproval":null}}', '{"approvalId":"01a2caab-951c-7a16-bba3-f1d48efce3c4","version":1,"type":"requested","at":"2026-12-31T05:56:12.188Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a50e42b477b4a329e81b6ac3b93ae9cb4fb18ebeaa6962fec9530a3681ab544d"}', '0000000000000000000000000000000000000000000000000000000000000000', '3dbb74f99160d71ca821caee39b712e810fff3fd0ace68fa302a1e0a16be4bfe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', 2, '2026-12-31 05:56:12.387+00', 71, '926', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"7ROQlRB2fQ7Dvt00I2XkLw==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-95e3-7d9f-8d73-87d5a1a6e22c","version":2,"type":"decided","at":"2026-12-31T05:56:12.387Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"bbff1d3f95d86cd5a0e2ab2f4a4286a26b819d36ef11e6a94a5b49b923e64fa3"}', 'c73ade241cbe0a8ea9926d4d91f47b4d7a8b805ec385d4eaee40941e91e480af', 'e990236229edf180c04b2671ef0a4fd01014b52a2d1b4e1922700668c7c4290c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', 1, '2026-12-31 05:56:12.194+00', 56, '910', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"53EXHb9H2zXlCLdmjdaYlQ==","event":{"id":"01a2caab-9522-7359-90ef-adf4f71b246b","request":{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.194Z","autoApproval":null}}', '{"approvalId":"01a2caab-9522-7359-90ef-adf4f71b246b","version":1,"type":"requested","at":"2026-12-31T05:56:12.194Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b2a3272986e4f04a8b6e31ebb69ba163ab4950758a385b5ff5e0287a0f30d7ef"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fa4080265da6dc315f22fd4c824a3ae4b55f920b7c911d07dfbda21bc513d05c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', 2, '2026-12-31 05:56:12.198+00', 57, '911', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BealUPW0bg7vOfRAK+CF1A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9522-7359-90ef-adf4f71b246b","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.198Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"9edcee2e1a5da26932c7090152702d22b3e7bb15f400def613ed9c893064d3d5"}', 'fa4080265da6dc315f22fd4c824a3ae4b55f920b7c911d07dfbda21bc513d05c', 'ec9377801780a9efdf8e00ae968f3624afd4d205f104b28769df108fda872609', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', 3, '2026-12-31 05:56:12.198+00', 58, '911', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"YJqOahrpiha1hj3hzuUU0g==","event":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9522-7359-90ef-adf4f71b246b","version":3,"type":"decided","at":"2026-12-31T05:56:12.198Z","verdict":null,"outcome":"rejected","cause":"unreachable","stage":null,"payloadHash":"cf96043ae91a9208c47e737ec591ec75e30bee8576fb236dd9603bca70569994"}', 'ec9377801780a9efdf8e00ae968f3624afd4d205f104b28769df108fda872609', 'a1d3ed07e3bf7abe6872c2ecbc00b4649a226bdc7cbdae431b26428ee6452482', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', 1, '2026-12-31 05:56:12.203+00', 59, '912', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xbkJ9rCl0LCYvj4iQVeUHA==","event":{"id":"01a2caab-952b-734f-89f2-5d01020d3470","request":{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.203Z","autoApproval":null}}', '{"approvalId":"01a2caab-952b-734f-89f2-5d01020d3470","version":1,"type":"requested","at":"2026-12-31T05:56:12.203Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"039bd62299d2db2754b8c51ce583e948e0493ec0ac8e3e8b2660826d998d6471"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b8237e19f26466dacc406aa71d6979b148529a1463e569ee9e11728b5bb37611', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', 2, '2026-12-31 05:56:12.214+00', 60, '913', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"iw47AirLbZovyOYfV1qP9A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-952b-734f-89f2-5d01020d3470","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.214Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"37529371e474285c6e4995f2991988c86630adb6aaf7334dba325a12c07d8d37"}', 'b8237e19f26466dacc406aa71d6979b148529a1463e569ee9e11728b5bb37611', '2d861f0b1162e3f86b1c85b0e76890cbfc208eb6bccf23f587d4228047b44649', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', 3, '2026-12-31 05:56:12.214+00', 61, '913', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"q0LDvp9wLiJdGRuai3cr6w==","event":{"level":1,"to":["group:security","user:dave"],"trigger":"unreachable","deadline":"2035-12-29T05:56:12.203Z"}}', '{"approvalId":"01a2caab-952b-734f-89f2-5d01020d3470","version":3,"type":"escalated","at":"2026-12-31T05:56:12.214Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a5adee0706f4a58d9893a95537d75b8ab294335dbf76730b6ec9332bce69318a"}', '2d861f0b1162e3f86b1c85b0e76890cbfc208eb6bccf23f587d4228047b44649', '20223cd6728cd7fb52f3a84bbb366e84b5d1e20e06b5fa6e66aac985b7c6eafe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9552-7812-ba1f-1f492956ad89', 1, '2026-12-31 05:56:12.242+00', 62, '914', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ibhJU3AoehpFdgB6uE+Gcw==","event":{"id":"01a2caab-9552-7812-ba1f-1f492956ad89","request":{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.242Z","autoApproval":null}}', '{"approvalId":"01a2caab-9552-7812-ba1f-1f492956ad89","version":1,"type":"requested","at":"2026-12-31T05:56:12.242Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8d0f622515bb4fa495b6254f74909bcf901c1338874d6236426ce07b2b0b0f01"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f08a2f7b2574825649b39c0cf24a41ce6cfdc684a2a29e1162622bb388045acd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9552-7812-ba1f-1f492956ad89', 2, '2026-12-31 05:56:12.251+00', 63, '915', 'decided', '{"type":"decided","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1HO8gIJY5dxqp/m6NnwGkA==","event":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null}}', '{"approvalId":"01a2caab-9552-7812-ba1f-1f492956ad89","version":2,"type":"decided","at":"2026-12-31T05:56:12.251Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"142120fa4c49612177831bb4a8552e5cb8fee77393feb104005f5e3f8c3f228e"}', 'f08a2f7b2574825649b39c0cf24a41ce6cfdc684a2a29e1162622bb388045acd', '6489bfda1851ee57d75877ff83bedac5069e7593ee0242ad959c309138ada01a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9566-78b8-ad9f-91518733580a', 1, '2026-12-31 05:56:12.262+00', 64, '916', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"LxlfDPdKHY4CK+EZSQDGKw==","event":{"id":"01a2caab-9566-78b8-ad9f-91518733580a","request":{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.262Z","autoApproval":null}}', '{"approvalId":"01a2caab-9566-78b8-ad9f-91518733580a","version":1,"type":"requested","at":"2026-12-31T05:56:12.262Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5da53babc4c4aa1ef24f8068325774067a1c8065746254b42fca23800a5372e4"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b21f2374da10bf7ff315bc1060fa1cb26fad9905925521128b3cbae6897ac1af', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9566-78b8-ad9f-91518733580a', 2, '2026-12-31 05:56:12.27+00', 65, '917', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"x0FbdDrwkHs4FTNQgixsSw==","event":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null}}', '{"approvalId":"01a2caab-9566-78b8-ad9f-91518733580a","version":2,"type":"decided","at":"2026-12-31T05:56:12.270Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"2d22a9d97a9d78fa7a05badc5b40d4292c6d417a0838a0b93083c56e2b4bbceb"}', 'b21f2374da10bf7ff315bc1060fa1cb26fad9905925521128b3cbae6897ac1af', 'f96274a8fa7bd207b423301a82b9ef27a5471a93b6ebdf422a9ea88d20281111', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-957c-7f53-8c13-c9b0a95086f5', 1, '2026-12-31 05:56:12.284+00', 66, '918', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5ewMlh2WKSSwg7XyZ8t+BA==","event":{"id":"01a2caab-957c-7f53-8c13-c9b0a95086f5","request":{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.284Z","autoApproval":null}}', '{"approvalId":"01a2caab-957c-7f53-8c13-c9b0a95086f5","version":1,"type":"requested","at":"2026-12-31T05:56:12.284Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1964d4882b76a7756d425eb53c2db97667ba215099b7c65f8a8e7cc0de25324d"}', '0000000000000000000000000000000000000000000000000000000000000000', '1269e7b5aa5be98ddf2da2e524bc668b75b93408eda82eb451b0816dae778f4f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-957c-7f53-8c13-c9b0a95086f5', 2, '2026-12-31 05:56:12.307+00', 67, '921', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"hrA1pj3SecOnsq72n3T1LA==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"call":{}}}', '{"approvalId":"01a2caab-957c-7f53-8c13-c9b0a95086f5","version":2,"type":"decided","at":"2026-12-31T05:56:12.307Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"8c107e40a32ce76410c3e30014d9152929b17e97e0dfb96034a954471738e4e0"}', '1269e7b5aa5be98ddf2da2e524bc668b75b93408eda82eb451b0816dae778f4f', '4cc9a7cde286b07af8078626c46143aa585bd842150da3d347856ace276b8957', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95a8-7181-a791-bafd601ec0dc', 1, '2026-12-31 05:56:12.328+00', 68, '923', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HcVxiF0IwH5QMY+PQXstRA==","event":{"id":"01a2caab-95a8-7181-a791-bafd601ec0dc","request":{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.328Z","autoApproval":null}}', '{"approvalId":"01a2caab-95a8-7181-a791-bafd601ec0dc","version":1,"type":"requested","at":"2026-12-31T05:56:12.328Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"104c050b771efb6b94780ec012d40714e1e2c10934cf736c9252c887c8a90b97"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e51ac549e8aab09f5a108f28b3130d74ecfbd4fd88f47c036d7f402693c4a30f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95a8-7181-a791-bafd601ec0dc', 2, '2026-12-31 05:56:12.345+00', 69, '924', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"yNTMuRY5TVwP0Vp+W1oO7g==","event":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"call":{}}}', '{"approvalId":"01a2caab-95a8-7181-a791-bafd601ec0dc","version":2,"type":"decided","at":"2026-12-31T05:56:12.345Z","verdict":null,"outcome":"rejected","cause":"override","stage":null,"payloadHash":"b88535cba62649cc0d60b4335a853fd4f4e2de8fc9f12083caafcebc934a4d78"}', 'e51ac549e8aab09f5a108f28b3130d74ecfbd4fd88f47c036d7f402693c4a30f', '92b1903c301e6d91abf87281421d02335d5ab089be132d8a850de0276e3cc24a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', 1, '2026-12-31 05:56:12.387+00', 70, '926', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"GIxDttHH9X6FHWi1pf/jWQ==","event":{"id":"01a2caab-95e3-7d9f-8d73-87d5a1a6e22c","request":{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.387Z","autoApproval":{"held":true,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"staging","held":true},{"path":"/costUsd","op":"ge","value":100,"actual":99.5,"held":false}]}}}', '{"approvalId":"01a2caab-95e3-7d9f-8d73-87d5a1a6e22c","version":1,"type":"requested","at":"2026-12-31T05:56:12.387Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cfb369732639652441a30cff06ccdb1cad414914e76a4a66340c8d1e1df11234"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c73ade241cbe0a8ea9926d4d91f47b4d7a8b805ec385d4eaee40941e91e480af', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', 1, '2026-12-31 05:56:12.398+00', 72, '928', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WMra868AOqAd5Mavl8XuNA==","event":{"id":"01a2caab-95ef-7f4d-96c5-c8f58a1a78b4","request":{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.398Z","autoApproval":{"held":false,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"production","held":false},{"path":"/costUsd","op":"ge","value":100,"actual":1,"held":false}]}}}', '{"approvalId":"01a2caab-95ef-7f4d-96c5-c8f58a1a78b4","version":1,"type":"requested","at":"2026-12-31T05:56:12.398Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"aab0626401813b002979a93d37b34b8d92a765856259eda013731d4bac9e5d2d"}', '0000000000000000000000000000000000000000000000000000000000000000', '656fc8afc191862634b446c334d266399070ce26e66c50cfe4b9d448829624d0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', 1, '2026-12-31 05:56:12.41+00', 73, '931', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"OFtJmYXW8bZ9jA1UB94cMQ==","event":{"id":"01a2caab-95fa-726d-a1e6-f5723e63741c","request":{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.410Z","autoApproval":null}}', '{"approvalId":"01a2caab-95fa-726d-a1e6-f5723e63741c","version":1,"type":"requested","at":"2026-12-31T05:56:12.410Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fc029f7b0c8160abfa6dd2920218070c88b2f329c6968b3095b20937f1ba9b38"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cc03e8f86f6910242923f61cf823b6d887ed1abac608b0896a335d818906dea9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', 2, '2026-12-31 05:56:12.42+00', 74, '933', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1thTggpK7+WlbtPSxKADnw==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[]}}', '{"approvalId":"01a2caab-95fa-726d-a1e6-f5723e63741c","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.420Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"0cd8b564f120ab7af07469e3c721ae4d59e5eedb65c31e539429aff6cfbe7c86"}', 'cc03e8f86f6910242923f61cf823b6d887ed1abac608b0896a335d818906dea9', 'd12ad52950a07e7fb6a5fc522e7ef861a83955ed0dda3572419e885b9033f72f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', 3, '2026-12-31 05:56:12.42+00', 75, '933', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Ha/Y/43VqJqEZWFzJJIOWg==","event":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-95fa-726d-a1e6-f5723e63741c","version":3,"type":"decided","at":"2026-12-31T05:56:12.420Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"2566e35507aed7f174c2bfe24c48c43115073c9554eb54c14408b944c3f1a3a7"}', 'd12ad52950a07e7fb6a5fc522e7ef861a83955ed0dda3572419e885b9033f72f', 'b818e2bc4519d15872341011669fd3af899413401c4dd898142c2c87d6f1b9c1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', 1, '2026-12-31 05:56:12.429+00', 76, '935', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"zsJVm0CAht0JmTx0MkF5Kw==","event":{"id":"01a2caab-960d-7d69-910e-79659fb9892b","request":{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.429Z","autoApproval":null}}', '{"approvalId":"01a2caab-960d-7d69-910e-79659fb9892b","version":1,"type":"requested","at":"2026-12-31T05:56:12.429Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"324e85b53c4276f56891a1be5a128f9671c013c95afd98876df1af44ec81543f"}', '0000000000000000000000000000000000000000000000000000000000000000', '97488a6a2e94996eabffcfa470e47361c4c7b31282df6fd11dddac214f69a962', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', 2, '2026-12-31 05:56:12.438+00', 77, '936', 'reminded', '{"type":"reminded","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"67ATInIKWV/QobAIasXSiQ==","event":{"to":["user:bob@example.com"],"marks":0,"scheduled":false}}', '{"approvalId":"01a2caab-960d-7d69-910e-79659fb9892b","version":2,"type":"reminded","at":"2026-12-31T05:56:12.438Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"357bdab64df1510493900768d0f10317bcb919a999176d380df70b45981a991a"}', '97488a6a2e94996eabffcfa470e47361c4c7b31282df6fd11dddac214f69a962', '2902064b4d3928d8752776c00e18cd9dda1be44eb4688faa396e9a0cccacff15', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', 1, '2026-12-31 05:56:12.449+00', 78, '937', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KLgF1DQocBF/jsohdzKnoQ==","event":{"id":"01a2caab-9621-7bfb-9df9-aaffc26081d0","request":{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.449Z","autoApproval":null}}', '{"approvalId":"01a2caab-9621-7bfb-9df9-aaffc26081d0","version":1,"type":"requested","at":"2026-12-31T05:56:12.449Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"624fd5353bf25be71daacd7251e92357c26ba3ceec511405970ec33edc20305c"}', '0000000000000000000000000000000000000000000000000000000000000000', 'bf3480d65619ea079b8d23d43535f33686ee0a827d30b757a111a35a56b06bca', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', 2, '2026-12-31 05:56:12.449+00', 79, '937', 'delegated', '{"type":"delegated","actor":"user:away@example.com","channel":"api","address":null,"key":null,"salt":"aQumeCZQYHOSmIhiXY5GgA==","event":{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"automatic":true}}', '{"approvalId":"01a2caab-9621-7bfb-9df9-aaffc26081d0","version":2,"type":"delegated","at":"2026-12-31T05:56:12.449Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"34fcadeec2791209a313957fcc035e91c0f346ee6c9e95856bcc2ee059a49208"}', 'bf3480d65619ea079b8d23d43535f33686ee0a827d30b757a111a35a56b06bca', 'cffd49892a3d971bd59bb478a870d683c2f732101af792a54cfe4513b5caadc9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9629-758b-82cb-af57224afb51', 1, '2026-12-31 05:56:12.457+00', 80, '938', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"njUUU/ZQkRCDM7TKaB39RA==","event":{"id":"01a2caab-9629-758b-82cb-af57224afb51","request":{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.457Z","autoApproval":null}}', '{"approvalId":"01a2caab-9629-758b-82cb-af57224afb51","version":1,"type":"requested","at":"2026-12-31T05:56:12.457Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"202ed4b114d85b62a65b67a1b24b5f533108f3f490ffe7fc8fa00de438d17eae"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f427f72c8952aa32cef3b2f81cc297b0135bf588173500c24747e312e988ec7a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9629-758b-82cb-af57224afb51', 2, '2026-12-31 05:56:12.461+00', 81, '939', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TM1ao5FsNLAqcv6nyN82MQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2caab-9629-758b-82cb-af57224afb51","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.461Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d3747ea33c941ef1b2bf6f4aaae6dbb8f2ad10190264f20e6fd2947e22908111"}', 'f427f72c8952aa32cef3b2f81cc297b0135bf588173500c24747e312e988ec7a', '3392f05a77c13e9b3ea14055c6fcb09fc1b633d1dda31119f70398ebe75188f0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9629-758b-82cb-af57224afb51', 3, '2026-12-31 05:56:12.47+00', 82, '940', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"F+nA0cEP7mLXLe7bv/cr7Q==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2caab-9629-758b-82cb-af57224afb51","version":3,"type":"vote-cast","at":"2026-12-31T05:56:12.470Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5f62c905465fe540b8d56164e3f0c9bafad0804c923f247a7cc5ff0700514be9"}', '3392f05a77c13e9b3ea14055c6fcb09fc1b633d1dda31119f70398ebe75188f0', 'f3a31ba18fe70d88e6ca9d540bdc741e18544e9125b746e7bd5ccb7827b5d6d8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9629-758b-82cb-af57224afb51', 4, '2026-12-31 05:56:12.47+00', 83, '940', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"/yIFvJBqwqJc2krDIzvUiA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9629-758b-82cb-af57224afb51","version":4,"type":"decided","at":"2026-12-31T05:56:12.470Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"04acfabdc3c78f11bdab6f6b2bedf5683b741645fd1af5a953b432340f1c41d9"}', 'f3a31ba18fe70d88e6ca9d540bdc741e18544e9125b746e7bd5ccb7827b5d6d8', 'c7f6a1686d0c7076b87c322a9f2aa92705eae43e396e7917da616890aa8a7e2f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 1, '2026-12-31 05:56:12.476+00', 84, '941', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"I+TlNTsti/ByQIH4TUPi+A==","event":{"id":"01a2caab-963d-7cb6-85ed-6a5f0befeaa2","request":{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"},"deadline":"2035-12-29T05:56:12.476Z","autoApproval":null}}', '{"approvalId":"01a2caab-963d-7cb6-85ed-6a5f0befeaa2","version":1,"type":"requested","at":"2026-12-31T05:56:12.476Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1e62049965d482c7c757c6e31439757e71d294cbd73d309d5305cd1b32a27a91"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b344d217e7577e186f8df6a21f729bd575edbf04c40331dfad5ade9ad0cb7386', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 2, '2026-12-31 05:56:12.481+00', 85, '942', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"kUo2bZUTmdLMnN1tQsj0fA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-963d-7cb6-85ed-6a5f0befeaa2","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.481Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"67761b2a71c477c50386c8c7d7edf5837af2927aa6d4364bd8e433ed596f4bba"}', 'b344d217e7577e186f8df6a21f729bd575edbf04c40331dfad5ade9ad0cb7386', '5ff8ded7073e818a5ef5909f683b7ab7187a8cd1f52bf5c952e2bb4cdd17ddd4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 3, '2026-12-31 05:56:12.481+00', 86, '942', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"VjrlPztmfc2A6DubqZt5cQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-963d-7cb6-85ed-6a5f0befeaa2","version":3,"type":"decided","at":"2026-12-31T05:56:12.481Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"d5658f15189803a2e45107c16c02afc61dd43e977b46ff38418c942db786797e"}', '5ff8ded7073e818a5ef5909f683b7ab7187a8cd1f52bf5c952e2bb4cdd17ddd4', 'd2a70666a1848fe538df46da3fdd3c22e341ba7d1d65606fba6eb8e335f548fc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', 2, '2026-12-31 05:56:12.588+00', 98, '956', 'vote-cast', NULL, '{"approvalId":"01a2caab-969a-7684-a074-322ca58d85f6","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.588Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"5f039fe3715e4940c26d78914b713382df6a09a13853e4bd56600248c6b53581"}', 'b254616d4ea438683db86920ad88307b651fd845b1702db496ae7d39428bd9e6', '4826d7dba87ca63299d9c5f6324a9ebf50ec675c6e6cd7aa2276179caa26a887', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', 1, '2026-12-31 05:56:12.486+00', 87, '943', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NEuxmhaJg/ApeJeGHm1aBw==","event":{"id":"01a2caab-9646-7ffe-8a0e-62af1dab3939","request":{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"},"deadline":"2035-12-29T05:56:12.486Z","autoApproval":null}}', '{"approvalId":"01a2caab-9646-7ffe-8a0e-62af1dab3939","version":1,"type":"requested","at":"2026-12-31T05:56:12.486Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b53e52a65e020ae345d8f31740307f2eeaffb41771102d625aac28b1bbefa96d"}', '0000000000000000000000000000000000000000000000000000000000000000', '91abdb74e27a635b6347a3c1e7dd5da6297e95e5b9b6f5f5c41dd0faee118ae6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', 2, '2026-12-31 05:56:12.49+00', 88, '944', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"s1SgMGT1ijBqK4o2CcMhVw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9646-7ffe-8a0e-62af1dab3939","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.490Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"31166fec37cd4f069780bec290b0b4593798ed28aaf254ec58e1fb845f409584"}', '91abdb74e27a635b6347a3c1e7dd5da6297e95e5b9b6f5f5c41dd0faee118ae6', '64dddc5ac92402ae1caff2691d2e465145062514e3eedb29f1e87d1c1cc79d56', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', 3, '2026-12-31 05:56:12.49+00', 89, '944', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jjLsXR/7yJZTQ1P98voEBQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9646-7ffe-8a0e-62af1dab3939","version":3,"type":"decided","at":"2026-12-31T05:56:12.490Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"4c18f3b2af8310872e8d1a9eb7e95e06661dcb73238dddfafa575e2d5e9db6a7"}', '64dddc5ac92402ae1caff2691d2e465145062514e3eedb29f1e87d1c1cc79d56', '2d85db6d6a27df960920122b3be64e4bdeac5a354f78caae2c7094d236c6a12b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', 1, '2026-12-31 05:56:12.497+00', 90, '945', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WwOBIYbRy+/8c1hxyuJ4SQ==","event":{"id":"01a2caab-9650-7fc1-9c30-db5ee263894e","request":{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"},"deadline":"2035-12-29T05:56:12.497Z","autoApproval":null}}', '{"approvalId":"01a2caab-9650-7fc1-9c30-db5ee263894e","version":1,"type":"requested","at":"2026-12-31T05:56:12.497Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4fe89d975772ba466ebc075a6ed972f2cf13ecc4c552988ee10fa402a06d3107"}', '0000000000000000000000000000000000000000000000000000000000000000', '36f5626e27c50c82ee36883eb7112c627e927830ad18405da70f5ac93c430540', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', 2, '2026-12-31 05:56:12.503+00', 91, '946', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ZD3RD45j99xRdMhrqOeDPQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9650-7fc1-9c30-db5ee263894e","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.503Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"63dc062a2c668c0b8e9406db74c1d35fcf70fecbf5146180c4f155a763e83858"}', '36f5626e27c50c82ee36883eb7112c627e927830ad18405da70f5ac93c430540', 'fdbc4c659621b66058c882fe0d23aeea4f0cf84b7ef09dfb0706099b06b0d74c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', 3, '2026-12-31 05:56:12.503+00', 92, '946', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"G43RTHUD34e7xwBHDFF0lA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9650-7fc1-9c30-db5ee263894e","version":3,"type":"decided","at":"2026-12-31T05:56:12.503Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7c5e34fe9bd5556b9ef759e5fe16d896d6f73680a04c22805e7b9eccc4a5b8f2"}', 'fdbc4c659621b66058c882fe0d23aeea4f0cf84b7ef09dfb0706099b06b0d74c', 'e4ae9f9ea653f8f466540c3d4924403528b09312bf4abd02e21fc3192973c85a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', 1, '2026-12-31 05:56:12.517+00', 93, '947', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},"salt":"EvNpbWs1w98Hvywmc4JCmw==","event":{"id":"01a2caab-9662-7bb5-9b51-0722dac37b6a","request":{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.517Z","autoApproval":null}}', '{"approvalId":"01a2caab-9662-7bb5-9b51-0722dac37b6a","version":1,"type":"requested","at":"2026-12-31T05:56:12.517Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"96dd425ce20b5f56c60d6f3e6ff3b95ae30f3c34b1ff131c8be401dcf0da37d9"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c99874014a3538858f5c88fdc3e93fcae679cfe84d92e10148e40874c1ae7f1f', '1055fe0d88e57e99a8f51bc3d599b200');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', 2, '2026-12-31 05:56:12.525+00', 94, '949', 'reminded', '{"type":"reminded","actor":null,"channel":null,"address":null,"key":null,"salt":"o1xwFMMQ9Fch7+4PZ3CYNw==","event":{"to":["user:bob@example.com"],"marks":1,"scheduled":true}}', '{"approvalId":"01a2caab-9501-7772-a80f-fe255ce6e0ac","version":2,"type":"reminded","at":"2026-12-31T05:56:12.525Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6e3f1ede298c5ef4bd8dac4ec088fa64410dea7763fb25682df884106322e3d8"}', 'cf9b17bc42408e489bfec09841d816f8060c558cc25c9a51a6cf9f7d0da0e8bc', 'f755e639fd77a3f1fbcb5470863988076f159c2dd2a4bf8fa78b91343aa8c18c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', 2, '2026-12-31 05:56:12.54+00', 95, '950', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},"salt":"m1YIhNQoZTn8otz9ZrX85w==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9662-7bb5-9b51-0722dac37b6a","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.540Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e26f383ad0e305b54cd09a0933a2e968976a0db9789a03195a29d48908623f7c"}', 'c99874014a3538858f5c88fdc3e93fcae679cfe84d92e10148e40874c1ae7f1f', '816b9182b14f94fd19ec6ce9ee8ec542a2c0e14aa1b671a07a83828966cdebc2', 'b7b453fe9cac342e11ca88e2fb6218b6');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', 3, '2026-12-31 05:56:12.552+00', 96, '951', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"},"salt":"ahMRcd1KgsQn6mFMFb1c4w==","event":{"by":"user:ann@example.com","text":"Once"}}', '{"approvalId":"01a2caab-9662-7bb5-9b51-0722dac37b6a","version":3,"type":"commented","at":"2026-12-31T05:56:12.552Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7d0f9f0a7fdcd69e14d66fb772bfa9f0c6f5179f380919fd64e3606a955bcc9b"}', '816b9182b14f94fd19ec6ce9ee8ec542a2c0e14aa1b671a07a83828966cdebc2', '154b9334b0cad4ad99c578d0dbde971adf1c5d178124924a5fe15df0bb045bf9', '833805e502a2a044790deeb52120932b');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94e4-710c-998a-5eb86d56716c', 2, '2026-12-31 05:56:12.689+00', 100, '958', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"4X4Lgpp9TerMMD2UQ5NqoA==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-94e4-710c-998a-5eb86d56716c","version":2,"type":"decided","at":"2026-12-31T05:56:12.689Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"9beefb9e3ed9f09c3882a0842b74224965a39388c6971465b3c26524a8bcdb16"}', 'baae80a359965fea40dee7a327633a060278a1c604884f0a7986c10ef96df437', '6600b51d398d5895c0e1545074bff4eebd11a33e430077ca69c5740bf81d8c5c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', 2, '2026-12-31 05:56:12.696+00', 101, '958', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"F4S+xXzsDmnpwp+IhNhtRA==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2035-12-29T05:56:12.188Z"}}', '{"approvalId":"01a2caab-951c-7a16-bba3-f1d48efce3c4","version":2,"type":"escalated","at":"2026-12-31T05:56:12.696Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"43c8f8b9609dcf8e2144359547bb7c74890727a05a7f0d5c179573e3a62ae85b"}', '3dbb74f99160d71ca821caee39b712e810fff3fd0ace68fa302a1e0a16be4bfe', '3734db09eb70503950da9bca80f2c495cc5128e46db3891ea9dab3f67b8fdaf2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-94ed-709d-b81e-92a752740781', 2, '2026-12-31 05:56:12.762+00', 102, '961', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"V4MHCSgM/bK94jG/x2Wb9w==","event":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-94ed-709d-b81e-92a752740781","version":2,"type":"decided","at":"2026-12-31T05:56:12.762Z","verdict":null,"outcome":"approved","cause":"timeout","stage":null,"payloadHash":"e3d8ee9fecd11363a414a0444ee672b537467200aa597488d8f814fcc6079e12"}', 'e3618d1e79718684f98d02bfe8cf0782b9b49f87d022e5da8e504517b428b380', 'd1e41386d9d1621ed0b9d93e0e10abe968debad9d670b74b8a755376ffc83aaf', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', 4, '2026-12-31 05:56:12.765+00', 103, '961', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"pO+FfuLSgzzmP78gMZgVlQ==","event":{"versions":[1,2,3],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2caab-969a-7684-a074-322ca58d85f6","version":4,"type":"erased","at":"2026-12-31T05:56:12.765Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1376210507557247bf0e4de2226b3c305943478fd5b358b8537979a19d72a3cf"}', '29135a4de3782419343271fd8a9d3931ffaa27ef1beca29dd8b2239c7269fba6', '7ab6ed95a35eacd9f4257f61a2a2662c7b4b2a5342423deb0ef529872c763d2e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', 1, '2026-12-31 05:56:12.575+00', 97, '954', 'requested', NULL, '{"approvalId":"01a2caab-969a-7684-a074-322ca58d85f6","version":1,"type":"requested","at":"2026-12-31T05:56:12.575Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f42e7336ca26f54eddf327d78646f40f91b4f83f3724063ae128f035864f50cb"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b254616d4ea438683db86920ad88307b651fd845b1702db496ae7d39428bd9e6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 1, '2026-12-31 05:56:12.846+00', 104, '970', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"CVx8RdI+hwtcxRJ0m09k9A==","event":{"id":"01a2caab-97ae-71c3-a555-6a2056e60dbf","request":{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.846Z","autoApproval":null}}', '{"approvalId":"01a2caab-97ae-71c3-a555-6a2056e60dbf","version":1,"type":"requested","at":"2026-12-31T05:56:12.846Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5ce92848af7fbb2f3f995435b3bd2ec645ecb485d78853bfbbb6b11e8f79d045"}', '0000000000000000000000000000000000000000000000000000000000000000', '3ac4f0f0118809f08ba26cb85366b670c6202f371c3d7455645352c78f9504a1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 2, '2026-12-31 05:56:12.878+00', 105, '971', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ougBLlSW/9Bgey1Lcbc8Jg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2caab-97ae-71c3-a555-6a2056e60dbf","version":2,"type":"vote-cast","at":"2026-12-31T05:56:12.878Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"4519a733b03ae16a6c0bf919cd813f2b4025294cfcd95ae5230da64a632ef7da"}', '3ac4f0f0118809f08ba26cb85366b670c6202f371c3d7455645352c78f9504a1', '5ef2717187c6aa1a7983681f5f85d21557a0002903a38963aa4dae5146362fb2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 3, '2026-12-31 05:56:12.878+00', 106, '971', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"GHslRyUmDy0lhYQWTsJcvA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2caab-97ae-71c3-a555-6a2056e60dbf","version":3,"type":"decided","at":"2026-12-31T05:56:12.878Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"91683dc03174da1fc567a0f823d2dfede528f974a7114a2cfcb9cfad2e086839"}', '5ef2717187c6aa1a7983681f5f85d21557a0002903a38963aa4dae5146362fb2', '977f0953cb2c53549899c7ca5279a31d7ebcb16f16c3ab72b4f1c732f4434c26', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 4, '2026-12-31 05:56:12.96+00', 107, '973', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"XaDZsrc835fNUmfCTGBHRQ==","event":{"by":"01a2caab-97e9-7bd4-9fcf-a7b1a231a010"}}', '{"approvalId":"01a2caab-97ae-71c3-a555-6a2056e60dbf","version":4,"type":"allowance-used","at":"2026-12-31T05:56:12.960Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"16f17c7974df4d37a19c699929ce860eec285791680406fa0d4e856d0f84a271"}', '977f0953cb2c53549899c7ca5279a31d7ebcb16f16c3ab72b4f1c732f4434c26', 'dcb61c59a13e887ce64df019f319435d74e2aa8faa652ddb4675f1fe9409bd32', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97e9-7bd4-9fcf-a7b1a231a010', 1, '2026-12-31 05:56:12.979+00', 108, '975', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"8N11ehjAHY9bDDEr80bGBg==","event":{"id":"01a2caab-97e9-7bd4-9fcf-a7b1a231a010","request":{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:12.979Z","autoApproval":null}}', '{"approvalId":"01a2caab-97e9-7bd4-9fcf-a7b1a231a010","version":1,"type":"requested","at":"2026-12-31T05:56:12.979Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8a08b08e1e6923174a5f1e8d51b76fdc13f2cecb7c472524644af9737ea1dacf"}', '0000000000000000000000000000000000000000000000000000000000000000', '8c0af80c26dea4f8cbe7465f299c2ebd8cd88114ae4090147cb32271ee990108', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97e9-7bd4-9fcf-a7b1a231a010', 2, '2026-12-31 05:56:12.979+00', 109, '975', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"QZeHt58qYtWZ6sn57kJQAA==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2caab-97ae-71c3-a555-6a2056e60dbf"}}', '{"approvalId":"01a2caab-97e9-7bd4-9fcf-a7b1a231a010","version":2,"type":"decided","at":"2026-12-31T05:56:12.979Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"dc72fecea598a3cf54599d773caffef56daa847de1ee315112f049471307879e"}', '8c0af80c26dea4f8cbe7465f299c2ebd8cd88114ae4090147cb32271ee990108', 'ad1601236c0eff46ab11c7846b9a43fb4694b27f35a70496a2d644ea45f804da', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 5, '2026-12-31 05:56:13.013+00', 110, '978', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"bK8x94nbdcRXiiJVH9quDA==","event":{"by":"01a2caab-9849-7a88-b3f7-73e7a348d5dd"}}', '{"approvalId":"01a2caab-97ae-71c3-a555-6a2056e60dbf","version":5,"type":"allowance-used","at":"2026-12-31T05:56:13.013Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ec639becadeae0e4700d6ef42916fedc52a75841f19c39e60b14ce1fc8ed28d9"}', 'dcb61c59a13e887ce64df019f319435d74e2aa8faa652ddb4675f1fe9409bd32', 'f1a612a6a51c0f950093ed42b11f3e1979b6c1cb65e92b5b28f7da83d8d79f51', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 6, '2026-12-31 05:56:13.092+00', 119, '985', 'commented', '{"type":"commented","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"iLs1l4aCWqY6JY88A3MAag==","event":{"by":"user:agent","text":"After the revocation"}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":6,"type":"commented","at":"2026-12-31T05:56:13.092Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"00e00717e6bc9e5a770ef87a426db09ee1140e640fd2fad14645a08372c91ef2"}', 'ea5dfba4029756512b1d2ac8d4e988a9c0cdbf55b894e29099404fa1c3b92641', 'eefeb266c200a639c89836791d9a00f8343a682e2e5c32e032450191f59bc017', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', 1, '2026-12-31 05:56:13.016+00', 111, '979', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"9Z+61guiIShnDMg6piD1FQ==","event":{"id":"01a2caab-9849-7a88-b3f7-73e7a348d5dd","request":{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.016Z","autoApproval":null}}', '{"approvalId":"01a2caab-9849-7a88-b3f7-73e7a348d5dd","version":1,"type":"requested","at":"2026-12-31T05:56:13.016Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"58573a663f438e730790f55de21a207e5b3c8287ad4ec302faa0b458a6121033"}', '0000000000000000000000000000000000000000000000000000000000000000', 'db309e8300990f8ce7c83a4c8450d7c5373a30c7b5321b73f93cac41b902da0e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', 2, '2026-12-31 05:56:13.016+00', 112, '979', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"2u+sBfq/EIbetidz2B4dOg==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2caab-97ae-71c3-a555-6a2056e60dbf"}}', '{"approvalId":"01a2caab-9849-7a88-b3f7-73e7a348d5dd","version":2,"type":"decided","at":"2026-12-31T05:56:13.016Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"452a359d3501ad2aab333c9eb6206cd5e1c6cd328474a8501b0ceed9703d97ac"}', 'db309e8300990f8ce7c83a4c8450d7c5373a30c7b5321b73f93cac41b902da0e', '628f19d499299522cb0bb504cc7e40703bd050be14dcab0ddaaa5f4e1d31f6bc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', 3, '2026-12-31 05:56:13.034+00', 113, '980', 'revoked', '{"type":"revoked","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"4+Dh63ngWM/yEX9nZAvRpg==","event":{"by":"user:agent","reason":"Wrong file"}}', '{"approvalId":"01a2caab-9849-7a88-b3f7-73e7a348d5dd","version":3,"type":"revoked","at":"2026-12-31T05:56:13.034Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b1bc88e9538fa83fe1278dfce080ec709fad49348b13005d2e4b2b0b9ccf21b1"}', '628f19d499299522cb0bb504cc7e40703bd050be14dcab0ddaaa5f4e1d31f6bc', '7d14b0c74e7553c17bfb0b186cbf938e493d20aa92f4a00aeffd26623b68ce09', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 1, '2026-12-31 05:56:13.05+00', 114, '981', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"6MWHK3S4TrtL+bwDELUDFg==","event":{"id":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","request":{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.050Z","autoApproval":null}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":1,"type":"requested","at":"2026-12-31T05:56:13.050Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c758a29fe3d653a9fb39e78f51f9782090ca70f2cff7b71717ee1bd8e89fde53"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b15e784cd29c2d3dcbb83cc6803e5360f2195e20c314fade1d552f521cc9c196', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 2, '2026-12-31 05:56:13.058+00', 115, '982', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"c9QYe1+0OjZPmCgCqQvDwQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.058Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"ea251b7dfebdc5b8365294dbba9c7a163075afd6adc4b2360562559ad373030d"}', 'b15e784cd29c2d3dcbb83cc6803e5360f2195e20c314fade1d552f521cc9c196', 'b6eb94037c9f8c75600642ac7dc68ac94755d6880aeb428189408f21aeea82c3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 3, '2026-12-31 05:56:13.058+00', 116, '982', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Vl0H0kyPUF4lbT3Ng0fm6g==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":3,"type":"decided","at":"2026-12-31T05:56:13.058Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"d1b5af08381ab48ac47203eb4e629280f7a148d04c807a5208b240d08308751a"}', 'b6eb94037c9f8c75600642ac7dc68ac94755d6880aeb428189408f21aeea82c3', 'e8b41b66a42ee3195db4cded5734e3e39a105f6664ac5eddac60587b61d01ed5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 4, '2026-12-31 05:56:13.076+00', 117, '984', 'allowance-ended', '{"type":"allowance-ended","actor":null,"channel":null,"address":null,"key":null,"salt":"xnNfrAMceqJyq3KSzl9DEA==","event":{"reason":"revocation"}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":4,"type":"allowance-ended","at":"2026-12-31T05:56:13.076Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2c4c0eaa823145bfe9b7bae01bc1978a639b337df34536889623f23be270c109"}', 'e8b41b66a42ee3195db4cded5734e3e39a105f6664ac5eddac60587b61d01ed5', '4bb1d2fa93b848d92e631e4b37180c6894eaa8efd7da09bdcec241f18e0b69f5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 5, '2026-12-31 05:56:13.076+00', 118, '984', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"sMZodYFXYEqK5NUOQ3iC6A==","event":{"by":"user:bob@example.com","reason":"Too broad"}}', '{"approvalId":"01a2caab-987a-72bc-b5b5-16bd01a2f57f","version":5,"type":"revoked","at":"2026-12-31T05:56:13.076Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3d244b8b3719e68eef3b55f927580ac99f3101fdf3ed20c5b39caff1b182d16b"}', '4bb1d2fa93b848d92e631e4b37180c6894eaa8efd7da09bdcec241f18e0b69f5', 'ea5dfba4029756512b1d2ac8d4e988a9c0cdbf55b894e29099404fa1c3b92641', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98ac-7234-80a2-ee6b5a871fd1', 1, '2026-12-31 05:56:13.1+00', 120, '986', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"KcFA5KrEhtZU2fy412YZaA==","event":{"id":"01a2caab-98ac-7234-80a2-ee6b5a871fd1","request":{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.100Z","autoApproval":null}}', '{"approvalId":"01a2caab-98ac-7234-80a2-ee6b5a871fd1","version":1,"type":"requested","at":"2026-12-31T05:56:13.100Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e258519d8ecba622e83551b8fb40940ba73697f4ab7f4cc794c68ce8a696ec3a"}', '0000000000000000000000000000000000000000000000000000000000000000', '74d0aeb1bc6c6645fa104630889d07ddf72c086d34cd3ebd5a6b23d6ff6c2be0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98ac-7234-80a2-ee6b5a871fd1', 2, '2026-12-31 05:56:13.1+00', 121, '986', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"9P/DOD+Q0XYiM8Pr1Y72Og==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null}}', '{"approvalId":"01a2caab-98ac-7234-80a2-ee6b5a871fd1","version":2,"type":"decided","at":"2026-12-31T05:56:13.100Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"4e50c306a60edec7f0f195c238b09e502e8128c79bbe6111d2253115c4c20f8f"}', '74d0aeb1bc6c6645fa104630889d07ddf72c086d34cd3ebd5a6b23d6ff6c2be0', '93fd2c91604341f8cff101105f4a825e7f2b89e92190528636cd8be1444c2fe0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', 1, '2026-12-31 05:56:13.106+00', 122, '987', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"oT6EPX5Wk/Uufia9tbC+MQ==","event":{"id":"01a2caab-98b2-7448-9aee-7ad7fdc0524b","request":{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.106Z","autoApproval":null}}', '{"approvalId":"01a2caab-98b2-7448-9aee-7ad7fdc0524b","version":1,"type":"requested","at":"2026-12-31T05:56:13.106Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"44948a409dcda54dd79857a858eb1b2955d9b3f3f869daefb63627e214521ea1"}', '0000000000000000000000000000000000000000000000000000000000000000', '4fdf6ac9a05c0d1597a83e5030c618c7f90d1104ed3ea3c6748c257e5c5a3ea8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', 2, '2026-12-31 05:56:13.111+00', 123, '988', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JNl+8ZzKxoI0j6ze4CKEmQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-98b2-7448-9aee-7ad7fdc0524b","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.111Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"51fb9f9f9a750e71f8dcc40a58d4341df67573b3fe7e5fec557c82b806aa6531"}', '4fdf6ac9a05c0d1597a83e5030c618c7f90d1104ed3ea3c6748c257e5c5a3ea8', 'ab4ffbf9ab1f500cfb5099bd1d63f75fc4f0040e896eb54a05f8385ce223305d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', 3, '2026-12-31 05:56:13.111+00', 124, '988', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"Xq4cJpyW5KgrZcp/hDOFjA==","event":{"stage":1}}', '{"approvalId":"01a2caab-98b2-7448-9aee-7ad7fdc0524b","version":3,"type":"stage-opened","at":"2026-12-31T05:56:13.111Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"6a58c491c5e6d0d27636fab3eaf040ec98fdf56b9fa9c017590d4cc1287ad1ab"}', 'ab4ffbf9ab1f500cfb5099bd1d63f75fc4f0040e896eb54a05f8385ce223305d', 'a6e068a78e5e5e33e138fe589008bf918c38c0fdc2efd603ba02efe3c0fb5f65', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', 1, '2026-12-31 05:56:13.126+00', 125, '989', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"pvYkcZCHDquH2V1jWugsew==","event":{"id":"01a2caab-98c6-767f-8a28-09ded5fb0695","request":{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.126Z","autoApproval":null}}', '{"approvalId":"01a2caab-98c6-767f-8a28-09ded5fb0695","version":1,"type":"requested","at":"2026-12-31T05:56:13.126Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"aef4227275856bf1e19dd9467438e0f5ae45929707f930f1910d996c295b5496"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fb8aec5643289d5886cda58d959a6b7ae6a38fb7ca90ec9c26cb20331d64995d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', 2, '2026-12-31 05:56:13.13+00', 126, '990', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"nAz78yDdP6hso7fJfvIdwQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-98c6-767f-8a28-09ded5fb0695","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.130Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"aabd9ec80d0bf0672a411153379925994cba50cd14f0ac0b39660df7a7bc5817"}', 'fb8aec5643289d5886cda58d959a6b7ae6a38fb7ca90ec9c26cb20331d64995d', 'bb0bc6b598d05a7d2f87e89ed33216f4811bb0778bbd770ef3ea58e346569639', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', 3, '2026-12-31 05:56:13.13+00', 127, '990', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"bgHttMFjBPMmeM24vTC2zQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-98c6-767f-8a28-09ded5fb0695","version":3,"type":"decided","at":"2026-12-31T05:56:13.130Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7e7bfdb456ad454e6cce1b0232e8ae39dfe99f7641d3496d27c0818725d02f35"}', 'bb0bc6b598d05a7d2f87e89ed33216f4811bb0778bbd770ef3ea58e346569639', '5c0ed054330f0bb12b1e84ce5c8d5b9ba27adc27ea011c76f5d345fb15700e52', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 5, '2026-12-31 05:56:13.154+00', 132, '994', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"e6jm9uUg66VE4wW4Ylio1w==","event":{"versions":[1,2,3,4],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2caab-98cf-77f0-9b88-de36ce8c6ff5","version":5,"type":"erased","at":"2026-12-31T05:56:13.154Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"590f201afe13c05a7f08e3f9f9c0dae8f816e408eabbe52fe22ed0a87035d145"}', '1a67a6b6d2d117f8e70c75c8f13ffe5a707a97c1ade3cd4e6a05a06196297377', 'd5e67248b4a8c3c9c0afc634be759576deb0af2f8574635597b74c55d40e2c38', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 1, '2026-12-31 05:56:13.135+00', 128, '991', 'requested', NULL, '{"approvalId":"01a2caab-98cf-77f0-9b88-de36ce8c6ff5","version":1,"type":"requested","at":"2026-12-31T05:56:13.135Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1af72302eb1225fa6aefa085f71b67ea22258fa155c61d0959e337a33c0a5607"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a155c8a94d81064591d3aa7f3f42ffcc161c3d7d7c7b71fa96fad9ee9b1605e0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 2, '2026-12-31 05:56:13.139+00', 129, '992', 'vote-cast', NULL, '{"approvalId":"01a2caab-98cf-77f0-9b88-de36ce8c6ff5","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.139Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"6d6b0e235f9efdd3f446dcf4997141804179846bb54e0cfbd047dc2f01978415"}', 'a155c8a94d81064591d3aa7f3f42ffcc161c3d7d7c7b71fa96fad9ee9b1605e0', 'f44962d21fff2dbe627dc9cf82c0ef66e441ac48159abf37253273845ec10356', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 3, '2026-12-31 05:56:13.139+00', 130, '992', 'decided', NULL, '{"approvalId":"01a2caab-98cf-77f0-9b88-de36ce8c6ff5","version":3,"type":"decided","at":"2026-12-31T05:56:13.139Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"a3c99353180a3e03e074d52d9a6e3be0ee21b8f497682520477c00f64e2f4c78"}', 'f44962d21fff2dbe627dc9cf82c0ef66e441ac48159abf37253273845ec10356', 'fc2bdb42602706383d9fd2d2291c6b606556296149d586f7d0ac2188e9b4bd69', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 4, '2026-12-31 05:56:13.146+00', 131, '993', 'revoked', NULL, '{"approvalId":"01a2caab-98cf-77f0-9b88-de36ce8c6ff5","version":4,"type":"revoked","at":"2026-12-31T05:56:13.146Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"be04a34e9436d39c4e68c75ebf1fcd2eed88e6054d6a6bcd17ca141cb02ab1e2"}', 'fc2bdb42602706383d9fd2d2291c6b606556296149d586f7d0ac2188e9b4bd69', '1a67a6b6d2d117f8e70c75c8f13ffe5a707a97c1ade3cd4e6a05a06196297377', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', 3, '2026-12-31 05:56:13.285+00', 140, '1006', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"joBUICONacpZXVNutVzc8g==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2026-12-31T05:56:13.361Z"}}', '{"approvalId":"01a2caab-9501-7772-a80f-fe255ce6e0ac","version":3,"type":"escalated","at":"2026-12-31T05:56:13.285Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d1b965f75c928d5466fd96e94c9d31b80665dfb4cd79402937bc36809c43c18b"}', 'f755e639fd77a3f1fbcb5470863988076f159c2dd2a4bf8fa78b91343aa8c18c', 'b922a2a772c0556a5a72ab55e174c24dd9d9953487e46bf0013cda3f4aacbdef', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', 4, '2026-12-31 05:56:13.317+00', 141, '1008', 'result-reported', '{"type":"result-reported","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"FktVOjpVeuc2qMhu8bP+Lg==","event":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711"}}', '{"approvalId":"01a2caab-9940-7016-9635-305dbb3f88b0","version":4,"type":"result-reported","at":"2026-12-31T05:56:13.317Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4b91995c09cd6d702e692df861a8f08d430b1c328014c4a2c59fdb6751945236"}', 'b6eda97e679de39d56362fbaa68f69bb44be18f683c46382b901cc682643faac', '4e41f823bc4944e789b6abce584cdff3b886abe51651542766fda4d6dfd6ff4e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', 1, '2026-12-31 05:56:13.326+00', 142, '1009', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"E2U63Lr2ipAJs/nn/wuyJg==","event":{"id":"01a2caab-998e-7c0f-8376-44c257af2aeb","request":{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.326Z","autoApproval":null}}', '{"approvalId":"01a2caab-998e-7c0f-8376-44c257af2aeb","version":1,"type":"requested","at":"2026-12-31T05:56:13.326Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"71599d1ef564d372d50dc9be1b317bc74e6562a90258af7f4402f45daa707b05"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a4ed77ead297dbae1df97042ca8be69a4c04d7f4c3ca80d77a29be5e615c4a33', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', 2, '2026-12-31 05:56:13.33+00', 143, '1010', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"h1h3p/PQelSvnQ6PP2wkTg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-998e-7c0f-8376-44c257af2aeb","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.330Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1cee2814629de8a61a0b0e3ab355201774cff33ee4a26248fc17971d8fda7f5c"}', 'a4ed77ead297dbae1df97042ca8be69a4c04d7f4c3ca80d77a29be5e615c4a33', '8af40b2bf15dc3382c9590d1e8f6e667a701a1521d5b2fe0ea93422a8d4106a6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', 3, '2026-12-31 05:56:13.33+00', 144, '1010', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"hoaYHz3lClwbC38pDsngEw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-998e-7c0f-8376-44c257af2aeb","version":3,"type":"decided","at":"2026-12-31T05:56:13.330Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"25edb2b55923f09ccacc1832a6b39f86c96b499eafd852bddbfffe07f22ced35"}', '8af40b2bf15dc3382c9590d1e8f6e667a701a1521d5b2fe0ea93422a8d4106a6', '888e00e80d292b01de49d5b20590a4bde47c2dc818729d2291144675b767ec35', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 1, '2026-12-31 05:56:13.167+00', 133, '996', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LnA5hzwgQqmu9dKfU82lTQ==","event":{"id":"01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a","request":{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.167Z","autoApproval":null}}', '{"approvalId":"01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a","version":1,"type":"requested","at":"2026-12-31T05:56:13.167Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7d8cb2eacc725ba313e2e0083ecb805f376a9420ae9b121ee754718dd4c20469"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c81f0f715c5300d86090c0f1b6df164aecf1baa15e851762aa233028bbfea8cc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 2, '2026-12-31 05:56:13.181+00', 134, '998', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"web","address":"127.0.0.1","key":null,"salt":"k+qQc9Glt9/+cI2qpG2SYw==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"invitedBy":"user:oliver"},"person":"01a2caab-769c-773b-b459-6ddf8e105299"}', '{"approvalId":"01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.181Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"8f342d255eaeaebbc5476ce0107c2a573253fcd7964e81b991e21344c4584bc0"}', 'c81f0f715c5300d86090c0f1b6df164aecf1baa15e851762aa233028bbfea8cc', '7a3602c3a683fb68c448e75a7ec26561643e614328cff1fd070933016976613b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 3, '2026-12-31 05:56:13.181+00', 135, '998', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"968e3Oce3stlXuUDUansTA==","event":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a","version":3,"type":"decided","at":"2026-12-31T05:56:13.181Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"025add1f1fee46011dd8300c98658d2b476f51d396367c3327724fc0a16128cf"}', '7a3602c3a683fb68c448e75a7ec26561643e614328cff1fd070933016976613b', '45b3e3a596891a75cef35e27e49719315be8a22725bb9426b7daa72896ca11dd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9936-7707-9f9c-862213645a43', 1, '2026-12-31 05:56:13.238+00', 136, '1002', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"4wwyp90FXGOF6sgHEMcMew==","event":{"id":"01a2caab-9936-7707-9f9c-862213645a43","request":{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.238Z","autoApproval":null}}', '{"approvalId":"01a2caab-9936-7707-9f9c-862213645a43","version":1,"type":"requested","at":"2026-12-31T05:56:13.238Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"083e4825e904d15868c225e9ac2fb0ae2bc9c703016afc1411a6260b1415d98a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'acab8e28db8832060a00e267f33e58162c0a245dbed98c1a850e06968a79cae3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', 1, '2026-12-31 05:56:13.248+00', 137, '1003', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"},"salt":"WiX+4WAbUpx9XkDHaqkCrg==","event":{"id":"01a2caab-9940-7016-9635-305dbb3f88b0","request":{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.248Z","autoApproval":null}}', '{"approvalId":"01a2caab-9940-7016-9635-305dbb3f88b0","version":1,"type":"requested","at":"2026-12-31T05:56:13.248Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b7e30b095f57d4316063feeee66f8d5756e9fd2f4ed55bcd78e4cf1eac649515"}', '0000000000000000000000000000000000000000000000000000000000000000', '09b943c0af44a6a13ff0e6d9a5f285cfda424ec7035da83a3f26589b6c12c64d', 'e26df83fc5d39fa0f0dc761116c18af1');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', 2, '2026-12-31 05:56:13.252+00', 138, '1004', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EQLG0tGdO28dyl8v8WJbpA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-9940-7016-9635-305dbb3f88b0","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.252Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"7e14fbb8fe3e20330bd5ca775b4add83ba5c98c4ec03528d84c80812409180ad"}', '09b943c0af44a6a13ff0e6d9a5f285cfda424ec7035da83a3f26589b6c12c64d', '04835b0e511277b3b2fa7d96580495b9ea7df7bb031baab151818644b9071ad9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', 3, '2026-12-31 05:56:13.252+00', 139, '1004', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Zh/jN+ZsGiut4aJaZYdq4g==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9940-7016-9635-305dbb3f88b0","version":3,"type":"decided","at":"2026-12-31T05:56:13.252Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"11c5e84b268c4e52f0473ea156b3d20bb726f0e53529f7e953109fab3043523b"}', '04835b0e511277b3b2fa7d96580495b9ea7df7bb031baab151818644b9071ad9', 'b6eda97e679de39d56362fbaa68f69bb44be18f683c46382b901cc682643faac', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', 4, '2026-12-31 05:56:13.337+00', 145, '1011', 'result-reported', '{"type":"result-reported","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"4Yp4Q8zI+VPKDFsXKFgQfA==","event":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null}}', '{"approvalId":"01a2caab-998e-7c0f-8376-44c257af2aeb","version":4,"type":"result-reported","at":"2026-12-31T05:56:13.337Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ff39bfe4a6b25b652c77bd7168342769baf9d8a84d6fa5e62d1b028e52b6521b"}', '888e00e80d292b01de49d5b20590a4bde47c2dc818729d2291144675b767ec35', 'f4afd1c5eac2914d66df4d346b9524e7089984a11b86ce656cd87eca718f549e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', 1, '2026-12-31 05:56:13.347+00', 146, '1012', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CCd7qVh9OLEPpnpdSSy9VQ==","event":{"id":"01a2caab-99a3-7656-b6ae-f60e30f849f9","request":{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:13.347Z","autoApproval":null}}', '{"approvalId":"01a2caab-99a3-7656-b6ae-f60e30f849f9","version":1,"type":"requested","at":"2026-12-31T05:56:13.347Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8e8b7e2afc99dc9d1bb8b1ee7f9fae07988dc6311dffdaba1d2a6c972b1a3084"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b8adc331a42141f0e33b7f8d0b5a6c505d902156fcdcefb2748567bc285acfda', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', 2, '2026-12-31 05:56:13.351+00', 147, '1013', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"yKlpcxNuoi0QC/BMHVwZBA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-99a3-7656-b6ae-f60e30f849f9","version":2,"type":"vote-cast","at":"2026-12-31T05:56:13.351Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d94aa5f4492efb3553583bb732e6e5cbaae992b01fc2b884763f01eff3eb988c"}', 'b8adc331a42141f0e33b7f8d0b5a6c505d902156fcdcefb2748567bc285acfda', 'bf3dfc05bfdbf07ee584ea465f7abc7514593fe5c2b3027c8d394801e55421b9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', 4, '2026-12-31 05:56:13.366+00', 148, '1015', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"TbNIly81ywk1H3SjxTqqEQ==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-9501-7772-a80f-fe255ce6e0ac","version":4,"type":"decided","at":"2026-12-31T05:56:13.366Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"b13a195fdc65e54e8f3a5fdb0c6cad36da1fc0bb5c893f5892bfc06bd19c4c2a"}', 'b922a2a772c0556a5a72ab55e174c24dd9d9953487e46bf0013cda3f4aacbdef', 'e5ccad85bb48fb8382071ec4e7d364576dda2e323089c93130301f2a6b39f724', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', 1, '2026-12-31 05:56:15.197+00', 149, '1036', 'requested', '{"type":"requested","actor":"user:reporter@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8OcnTaN4t9QmHrdIgu3P7Q==","event":{"id":"01a2caab-a0dd-741f-ad94-af743507e1bf","request":{"title":"Manager was looked up 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.197Z","autoApproval":null},"person":"01a2caab-9a74-7130-8827-8fb2f482bae5"}', '{"approvalId":"01a2caab-a0dd-741f-ad94-af743507e1bf","version":1,"type":"requested","at":"2026-12-31T05:56:15.197Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"679da4221d926f7beb70e53d5771de8298ca01fbf70fdc66b7ad13d73d70d7ec"}', '0000000000000000000000000000000000000000000000000000000000000000', '16d57cb1cfe42c5fe89bce3b50b1176e8a2ab346bb8c5e07027a787e0296cc6d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', 1, '2026-12-31 05:56:15.235+00', 150, '1038', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"kVdELRCJp4hYzmQGM7Zszw==","event":{"id":"01a2caab-a103-7db1-a625-0817669b0be9","request":{"title":"Fallbacks replace both lookups 1","description":null,"context":{"suffix": "unknown"},"contextHash":"sha256:0ed5e7c89feba68cf800be8c2e3a6e27ea6acfb1b089a9871874d19cffc7ebc7","workflowId":null,"jobId":null,"tags":{},"requester":"service:ci","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":null}],"fallback":["user:carol@example.com"]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":null}],"fallback":["group:platform"]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.235Z","autoApproval":null}}', '{"approvalId":"01a2caab-a103-7db1-a625-0817669b0be9","version":1,"type":"requested","at":"2026-12-31T05:56:15.235Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3e9caea10d3ee2647cd463922e5e1b947e7d5e1d393f025c34162f7239b7bc98"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b1b47e94c6e391cdd144826ada57c40f5a97c8021a44fac99eb3d63fa9f9ea90', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', 3, '2026-12-31 05:56:15.529+00', 186, '1078', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"g6CQlM40PlsxmyXgtoOoog==","event":{"stage":1}}', '{"approvalId":"01a2caab-a225-7b69-ba92-d56c7e95bf50","version":3,"type":"stage-opened","at":"2026-12-31T05:56:15.529Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"b66844c575b40e4443824142ebfedd8010c1fbf0968aee286b54c8094f4d726b"}', '44b092025ab79a6fda67832a5dcb8ae39539cfe2fa4e4e53809e04e4ce902e08', 'ddda72cb132736843ab242d8cbe781c6133d457cbfb532c5c8adb2a4fc31762a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', 1, '2026-12-31 05:56:15.264+00', 151, '1039', 'requested', '{"type":"requested","actor":"user:reporter@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"FMJNUJvx5xAickLkSmgkOg==","event":{"id":"01a2caab-a120-7a1d-8c2f-686ec67a4831","request":{"title":"One alternative is half met 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.264Z","autoApproval":null},"person":"01a2caab-9a74-7130-8827-8fb2f482bae5"}', '{"approvalId":"01a2caab-a120-7a1d-8c2f-686ec67a4831","version":1,"type":"requested","at":"2026-12-31T05:56:15.264Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3aa289bebb9ab89e34be2c4c4595e866cb996b52ecf0aaff8dcad055ac72c0dd"}', '0000000000000000000000000000000000000000000000000000000000000000', '49bc3a3e54a1c8b15e5c99ec7eec0dfb5f760ea88220a05e187fe03863d327ee', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', 2, '2026-12-31 05:56:15.29+00', 152, '1041', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"2kJ53v9lSDI4Z0Abag3cUQ==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:local@example.com"],"says":[],"invitedBy":"user:oliver"},"person":"01a2caab-769c-773b-b459-6ddf8e105299"}', '{"approvalId":"01a2caab-a120-7a1d-8c2f-686ec67a4831","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.290Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b6c9864f3ec736be5c0a0cb4717ca40c403d6483d6af89e31349c2953ef661bc"}', '49bc3a3e54a1c8b15e5c99ec7eec0dfb5f760ea88220a05e187fe03863d327ee', 'f55b63ff239ed4facc9623d74b4710786a50adda47670a4916ff06696d8c1a8d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', 3, '2026-12-31 05:56:15.29+00', 153, '1041', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"is80HjUjXkUzYgJ/hyESSQ==","event":{"stage":1}}', '{"approvalId":"01a2caab-a120-7a1d-8c2f-686ec67a4831","version":3,"type":"stage-opened","at":"2026-12-31T05:56:15.290Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"babddc1122fdabc7265439f82a1b580727c4fa3ac1cda9e3db4f4763e9f959cd"}', 'f55b63ff239ed4facc9623d74b4710786a50adda47670a4916ff06696d8c1a8d', '1a81246b8a19c53bca8294b9bbdfb7dd9f28fc523afedea53c54d84f08fdaee8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', 4, '2026-12-31 05:56:15.3+00', 154, '1042', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8gFFSoIQrUnJlqrZfgCK5Q==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2caab-a120-7a1d-8c2f-686ec67a4831","version":4,"type":"vote-cast","at":"2026-12-31T05:56:15.300Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"08a2e4c62af0a7d2a7f42c60b7f50e5dba2557c726400821e26cf428151eeef4"}', '1a81246b8a19c53bca8294b9bbdfb7dd9f28fc523afedea53c54d84f08fdaee8', 'ff762926a0f60703bad73a5a551c5a0c04c3c2e8ec1bb579e29ac73784012286', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', 1, '2026-12-31 05:56:15.315+00', 155, '1043', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6+zRFdimSETu2DzgUFcZbw==","event":{"id":"01a2caab-a153-79c4-a6af-26eaebcfeb02","request":{"title":"One approval counts twice 1","description":null,"context":{"area": "keys"},"contextHash":"sha256:df4092497cd384064d662606b121b8c45342b1f6811754cf0fc3a4d1322e9eef","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["user:bob@example.com","user:carol@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":true,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"keys","held":true}]},"applies":true}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.315Z","autoApproval":null}}', '{"approvalId":"01a2caab-a153-79c4-a6af-26eaebcfeb02","version":1,"type":"requested","at":"2026-12-31T05:56:15.315Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6ed6ade6c49c4da567fb81bf4b75e05d2ae08cd21d584d147e709d333a379f20"}', '0000000000000000000000000000000000000000000000000000000000000000', 'bd523d94812f3718e762e7fc523e81b48e38829f59b7e4129895ad710cfd9cff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', 2, '2026-12-31 05:56:15.325+00', 156, '1044', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TqAnyRSVAG3JF0G3awBJRQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a153-79c4-a6af-26eaebcfeb02","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.325Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"94ed3bbd0bcdd9b12a96fe17b594a03782425f0ac446dc36a5cf6ee6bbbf75c1"}', 'bd523d94812f3718e762e7fc523e81b48e38829f59b7e4129895ad710cfd9cff', '8d5ade723b989986ea6483988ba01dbd3c20845fa92b746ef2763012718341a7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', 3, '2026-12-31 05:56:15.325+00', 157, '1044', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"o4yJPFhrWfCRLMVl/xtibw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a153-79c4-a6af-26eaebcfeb02","version":3,"type":"decided","at":"2026-12-31T05:56:15.325Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"71a18964b1bc7d580afa3d59c90aaa27d1efb136ae702ded28dedacc2458090c"}', '8d5ade723b989986ea6483988ba01dbd3c20845fa92b746ef2763012718341a7', 'd49707c0d49e9d0dab1f4a468c5a605dfb866cf3cfa033f3ef2a6279a99c069a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a163-7a59-9bf9-6b3546d8f110', 1, '2026-12-31 05:56:15.331+00', 158, '1045', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"eSZPbMmejYBdNwK/nNdLRA==","event":{"id":"01a2caab-a163-7a59-9bf9-6b3546d8f110","request":{"title":"Conditional rule does not apply 1","description":null,"context":{"area": "docs"},"contextHash":"sha256:6b2685bfce705b94f30c3cdc7f9be480e42562755a055649b996b7cc44aa82d9","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":false,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"docs","held":false}]},"applies":false}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.331Z","autoApproval":null}}', '{"approvalId":"01a2caab-a163-7a59-9bf9-6b3546d8f110","version":1,"type":"requested","at":"2026-12-31T05:56:15.331Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9bef3a68b96b74b142721a02399b6981db7d29f8ebf95b3ca491102a2f49adc0"}', '0000000000000000000000000000000000000000000000000000000000000000', '0e2811d09197759bcfeb6d0c17f8c88ffa7e73b907b141de1127b2bbe4aed5c1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a170-7c05-a760-20217f8c7e6e', 1, '2026-12-31 05:56:15.344+00', 159, '1047', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Bh1LF2IFPBglC8Ni2YvmyQ==","event":{"id":"01a2caab-a170-7c05-a760-20217f8c7e6e","request":{"title":"Command is allowed 1","description":null,"context":{"command": "git status -s"},"contextHash":"sha256:b86aca14032cce25d62e8830634d5f1bf95be1fd57f521c19635a0d8a01f2a40","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status -s","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.344Z","autoApproval":{"held":true,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"git status -s","held":true}]}}}', '{"approvalId":"01a2caab-a170-7c05-a760-20217f8c7e6e","version":1,"type":"requested","at":"2026-12-31T05:56:15.344Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1361d14df5920c786d5f787a2b8daa71002c744b022c0225ff092fabd279f34a"}', '0000000000000000000000000000000000000000000000000000000000000000', '5a97b3112d17aa9ea6a75023194dfc6caa91ac8562bd4b5d799865dcb8201323', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a170-7c05-a760-20217f8c7e6e', 2, '2026-12-31 05:56:15.344+00', 160, '1047', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"QGrv9SUVZjnw1xwlwfn3vg==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a170-7c05-a760-20217f8c7e6e","version":2,"type":"decided","at":"2026-12-31T05:56:15.344Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"a546573a87ab853d776d140bdd5b4b2c8edc055919b7222fa5e2767808727a9e"}', '5a97b3112d17aa9ea6a75023194dfc6caa91ac8562bd4b5d799865dcb8201323', '4328204abb4cf43590a4895c70707684e5bd1d7eaa1c482592d0656d0d9961cc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a17e-757a-89c3-3ecf034ab87e', 1, '2026-12-31 05:56:15.358+00', 161, '1049', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"eEpLhbIGhisAmmQgtiDYKw==","event":{"id":"01a2caab-a17e-757a-89c3-3ecf034ab87e","request":{"title":"Command is not allowed 1","description":null,"context":{"command": "git status; make deploy"},"contextHash":"sha256:bf127c950b295ef79973e100af221933fc22b5ec17c647c34c16a27043e8ccab","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status; make deploy","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.358Z","autoApproval":{"held":false,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"git status; make deploy","held":false}]}}}', '{"approvalId":"01a2caab-a17e-757a-89c3-3ecf034ab87e","version":1,"type":"requested","at":"2026-12-31T05:56:15.358Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c54cb945f67685ab185e8a1dabe5ee63b87c417ce7a81c2780314cab3d8c24f6"}', '0000000000000000000000000000000000000000000000000000000000000000', '328e7a7f4241c8d03872f7434a616ac5f839b0cdf403434791ce1d4657a078c6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a188-72f8-bd18-a6e50fe5ea97', 1, '2026-12-31 05:56:15.368+00', 162, '1050', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TKbLmEcUFoABETb4uatuqA==","event":{"id":"01a2caab-a188-72f8-bd18-a6e50fe5ea97","request":{"title":"Command is rejected by a POSIX pattern 1","description":null,"context":{"command": "sudo make deploy"},"contextHash":"sha256:9c2d2111f73e0d5e218e118a4b498eff95253dd59708576592654338ec628272","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":true,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"sudo make deploy","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.368Z","autoApproval":{"held":false,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"sudo make deploy","held":false}]}}}', '{"approvalId":"01a2caab-a188-72f8-bd18-a6e50fe5ea97","version":1,"type":"requested","at":"2026-12-31T05:56:15.368Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5f3f9503852d9159f01bbaf307f23a06fabe12e2ecab6c534b84fce94643bfd2"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fbfceff3e0a2d6723ebbe5c09ca71cabf565ce0f3ecb94de7820ebb8a2b80ae9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a188-72f8-bd18-a6e50fe5ea97', 2, '2026-12-31 05:56:15.368+00', 163, '1050', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"iWJ++yCaUjnVuoZXQWB5ug==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never as root.","inputs":null}}', '{"approvalId":"01a2caab-a188-72f8-bd18-a6e50fe5ea97","version":2,"type":"decided","at":"2026-12-31T05:56:15.368Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"127e48f9706588b630dcdcdffa414078a534771ea418a301904b0fa88bbecebe"}', 'fbfceff3e0a2d6723ebbe5c09ca71cabf565ce0f3ecb94de7820ebb8a2b80ae9', 'b0b4fc6ba66f87b8c3319b33ef0ba77c2cb6457dd43c4543c2515ebb8bc1f232', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a18e-774e-8e59-6f3a91153b61', 1, '2026-12-31 05:56:15.374+00', 164, '1051', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rsx4Uke0dESc3msjseR88w==","event":{"id":"01a2caab-a18e-774e-8e59-6f3a91153b61","request":{"title":"Overridden with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.374Z","autoApproval":null}}', '{"approvalId":"01a2caab-a18e-774e-8e59-6f3a91153b61","version":1,"type":"requested","at":"2026-12-31T05:56:15.374Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"77e7d894f2c56fa40263ca2c90050dece760fdf62c41907e94b2c77454f1bf29"}', '0000000000000000000000000000000000000000000000000000000000000000', '9785822c3e6cd42285e3841e8e69711472cc93430b4d153c46ab7ad883fbe404', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a18e-774e-8e59-6f3a91153b61', 2, '2026-12-31 05:56:15.385+00', 165, '1053', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"3TSx/S0bL9fwoeebUDOmPw==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 9","inputs":{"amount":300},"call":{}}}', '{"approvalId":"01a2caab-a18e-774e-8e59-6f3a91153b61","version":2,"type":"decided","at":"2026-12-31T05:56:15.385Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"ca2eb9df8a865b7b3562e452e651cf362f67b0094604a007405b62f2cec5533e"}', '9785822c3e6cd42285e3841e8e69711472cc93430b4d153c46ab7ad883fbe404', 'dab68458f9f081a264914418371d7e42b9e713e416e130fc92c0766bb989ad0f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', 1, '2026-12-31 05:56:15.393+00', 166, '1055', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KpsbR5Dg+/2eyGx8i+uzwg==","event":{"id":"01a2caab-a1a1-717a-9e83-e1f301957160","request":{"title":"Collected and revoked 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.393Z","autoApproval":null}}', '{"approvalId":"01a2caab-a1a1-717a-9e83-e1f301957160","version":1,"type":"requested","at":"2026-12-31T05:56:15.393Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9d7115a974e61cfea8471a54aac04a0c67325f05fd53a481798b054387cbeea6"}', '0000000000000000000000000000000000000000000000000000000000000000', '0192a102ce965c741c008befc1510a0f899bdb585200282ac938fd2e4cfc2409', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', 2, '2026-12-31 05:56:15.398+00', 167, '1056', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8hmf+PteNoQPeQYmCv8ymg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a1a1-717a-9e83-e1f301957160","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.398Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b1a1dfdf0dddf9f878863742849c5ee3812c477bbd9019f50d79e204853173fd"}', '0192a102ce965c741c008befc1510a0f899bdb585200282ac938fd2e4cfc2409', 'afb1f44e518eed73c78b781a80cd9f7f5dbc3bf49a26ebc26415608cb86c8cff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', 3, '2026-12-31 05:56:15.398+00', 168, '1056', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"OyXCnMXKPxFR0tQHd6s2Tw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a1a1-717a-9e83-e1f301957160","version":3,"type":"decided","at":"2026-12-31T05:56:15.398Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"deb7a1e52bade24f49e1057984d0999c1e64d42a5f89cc611679e9c467b88fda"}', 'afb1f44e518eed73c78b781a80cd9f7f5dbc3bf49a26ebc26415608cb86c8cff', 'ed999edd34154c4924e5c08d630094a7fcf83a00edf55f77377584f18e038f78', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', 4, '2026-12-31 05:56:15.411+00', 169, '1058', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KmuJCO1L27P7DcHbGOxbDA==","event":{"by":"user:bob@example.com","reason":"Too late"}}', '{"approvalId":"01a2caab-a1a1-717a-9e83-e1f301957160","version":4,"type":"revoked","at":"2026-12-31T05:56:15.411Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"76551ff65b275d33d16ebe08c3865f3230705c2f2a48ab963ea79f36f06f7d64"}', 'ed999edd34154c4924e5c08d630094a7fcf83a00edf55f77377584f18e038f78', 'ff771d4f98cba5ffa857d56d446c94468c5842c33972eb1ea33f805994ee2dab', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', 1, '2026-12-31 05:56:15.421+00', 170, '1059', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7buJYHS6acPdnQc/P20TEQ==","event":{"id":"01a2caab-a1bc-7066-8e15-2bdcae3e4023","request":{"title":"Collected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.421Z","autoApproval":null}}', '{"approvalId":"01a2caab-a1bc-7066-8e15-2bdcae3e4023","version":1,"type":"requested","at":"2026-12-31T05:56:15.421Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"441598795697efd007d4853190d1cd9807591088ba0022dacea78fe98a932c10"}', '0000000000000000000000000000000000000000000000000000000000000000', '8e28164bfcdac3da96d2f692c2433ef9364aab7a63f988be77367b13b7a727d2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', 2, '2026-12-31 05:56:15.427+00', 171, '1060', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"9VddnsR+9fIEEM0A+9sbXA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a1bc-7066-8e15-2bdcae3e4023","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.427Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"cbc64ab421b361df45b53633f00d16df85e2d5ae68de2593f3ae4b20c01393ed"}', '8e28164bfcdac3da96d2f692c2433ef9364aab7a63f988be77367b13b7a727d2', 'e5a87d16fbc50a8fddb96e07a77653ececc6474fbbac8431880e3ec7336b32d6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', 3, '2026-12-31 05:56:15.427+00', 172, '1060', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"tZQNNXdNQFReQErxkmzEAQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a1bc-7066-8e15-2bdcae3e4023","version":3,"type":"decided","at":"2026-12-31T05:56:15.427Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"28c2d76975102dc49a95c7221241e9c413fa11e988703969deadbd6426854a92"}', 'e5a87d16fbc50a8fddb96e07a77653ececc6474fbbac8431880e3ec7336b32d6', 'ab1eab5d869870203102cafb8265d3d8a6ab2d5de387aa7428e5dbd14a5f6a98', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', 1, '2026-12-31 05:56:15.443+00', 173, '1062', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ecK9K+ldXKGOqo55yUd6Pg==","event":{"id":"01a2caab-a1d3-7862-9d8e-debed15125d1","request":{"title":"Lists a person who is erased 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:leaver@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.443Z","autoApproval":null}}', '{"approvalId":"01a2caab-a1d3-7862-9d8e-debed15125d1","version":1,"type":"requested","at":"2026-12-31T05:56:15.443Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bb3b4138013ae4599c6f75d9ac8fe7e9f8044f211cb3ef75ccf11939d4cd61ed"}', '0000000000000000000000000000000000000000000000000000000000000000', 'beb01e0dc7423cd5ebe129d154f59509631697325705ca2ebd3bedddf7eb289a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', 2, '2026-12-31 05:56:15.447+00', 174, '1063', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"a0ReT8Byxr659tHXHv9lew==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a1d3-7862-9d8e-debed15125d1","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.447Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"31cba9b8604feba42d657f044acdc2f4ea875b0813a9a5bbffbeaffd49448064"}', 'beb01e0dc7423cd5ebe129d154f59509631697325705ca2ebd3bedddf7eb289a', 'c0c8cb05306bc857c75583ed1b639b290c1c5b53e77c7d360e6df404fa261c30', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', 3, '2026-12-31 05:56:15.447+00', 175, '1063', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"O1ACG+Nv2gl5vrBIr/swNg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a1d3-7862-9d8e-debed15125d1","version":3,"type":"decided","at":"2026-12-31T05:56:15.447Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"f9f3822d90a5379c70806f49426e5201963ae7890c8ac2a9fa18121c4b32a0bb"}', 'c0c8cb05306bc857c75583ed1b639b290c1c5b53e77c7d360e6df404fa261c30', '879292843d85a5bcd0386b43a29077ba3cb3f51c0c7e63b5dd49f4de0521ee27', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 1, '2026-12-31 05:56:15.467+00', 176, '1065', 'requested', NULL, '{"approvalId":"01a2caab-a1eb-7415-a2ed-9dedcb6acfd4","version":1,"type":"requested","at":"2026-12-31T05:56:15.467Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e015a892bcfee624ca7da4cb40f9a6ca029eb274270c13bb1040781418866d04"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f7036c4df1597d56ebbfe133bb702570b2128fce5cef71fead65176bb872aa5f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', 1, '2026-12-31 05:56:15.502+00', 179, '1072', 'requested', '{"type":"requested","actor":"user:held@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"UpmW4aJuDyT9G7ns+TrXxA==","event":{"id":"01a2caab-a20e-7377-bdc7-f6c77b3197a9","request":{"title":"Erasure waits for a legal hold 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:held@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-29T05:56:15.502Z","autoApproval":null}}', '{"approvalId":"01a2caab-a20e-7377-bdc7-f6c77b3197a9","version":1,"type":"requested","at":"2026-12-31T05:56:15.502Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ba0b41c80b92663541a866901fd6212a45debd5c890a296f007b39f617ade721"}', '0000000000000000000000000000000000000000000000000000000000000000', '7f3ee2b180a3e826b4efb890bd3262777fe5c4600a64f1b9f43ba343e0e0b53d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', 2, '2026-12-31 05:56:15.509+00', 180, '1073', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TgKPgApL8XfqLfZbHy/yYw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a20e-7377-bdc7-f6c77b3197a9","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.509Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1946ffb54c6567732ffb95a14692f37ac4a10363a3e79d3b8230538773225dc5"}', '7f3ee2b180a3e826b4efb890bd3262777fe5c4600a64f1b9f43ba343e0e0b53d', '594b193f269f453da71e95b572fe8c10e2c48a025c36a05a3678d379515c1a90', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', 3, '2026-12-31 05:56:15.509+00', 181, '1073', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Z1VS4dz1wKXAKzHe5d/rnQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caab-a20e-7377-bdc7-f6c77b3197a9","version":3,"type":"decided","at":"2026-12-31T05:56:15.509Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"de2340b645f6a2cf3bfc5eaaa760ae20e8d574143ab627857cf328384429cfb3"}', '594b193f269f453da71e95b572fe8c10e2c48a025c36a05a3678d379515c1a90', '8d792ece85f88c21c6955d51da1ac4e0dd47ce4bc70cedcb80a25a8eaebcd977', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a21b-75ca-8edc-fef450d7db1c', 1, '2026-12-31 05:56:15.515+00', 182, '1074', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"GyQl/19Q56IpTr40spo87A==","event":{"id":"01a2caab-a21b-75ca-8edc-fef450d7db1c","request":{"title":"Timeout approves one stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T05:56:15.515Z","autoApproval":null}}', '{"approvalId":"01a2caab-a21b-75ca-8edc-fef450d7db1c","version":1,"type":"requested","at":"2026-12-31T05:56:15.515Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fff006faacf22364463a922b160d2e94cdf9ee5047f1b05184e1fb992c48d1b7"}', '0000000000000000000000000000000000000000000000000000000000000000', 'eb65a4f8c9276bcedfe7f7b8e7de6d59829f85d72bde6fa99b28d2c8e81c8207', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', 1, '2026-12-31 05:56:15.52+00', 183, '1076', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"toHfBggvTl6iONFWIeTG8Q==","event":{"id":"01a2caab-a220-7889-a594-f45f1db843c7","request":{"title":"Timeout approves in the first stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T05:56:15.520Z","autoApproval":null}}', '{"approvalId":"01a2caab-a220-7889-a594-f45f1db843c7","version":1,"type":"requested","at":"2026-12-31T05:56:15.520Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b77d400bf5bf3ce2add8b774bf0483eff2fbe1e82f57b42eade47f2a527b0203"}', '0000000000000000000000000000000000000000000000000000000000000000', '6516c17609de1a6b68b5c33327167a9a69186ec573e584d4798e9ba4e1bb8b7d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', 1, '2026-12-31 05:56:15.524+00', 184, '1077', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"dwOKP0dC4g+HfUk+J5kYyg==","event":{"id":"01a2caab-a225-7b69-ba92-d56c7e95bf50","request":{"title":"Timeout approves in the last stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T05:56:15.524Z","autoApproval":null}}', '{"approvalId":"01a2caab-a225-7b69-ba92-d56c7e95bf50","version":1,"type":"requested","at":"2026-12-31T05:56:15.524Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e5624a476978f46467879695121fbcd92449362a60c8dadaf5e836c49f7c7799"}', '0000000000000000000000000000000000000000000000000000000000000000', '770c280b2cbec118a7020bd2708bddf27932fd54c4df2c5f2f3a18ec2e58398c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', 2, '2026-12-31 05:56:15.529+00', 185, '1078', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"OV7uS4Lt2XjpMTvJlaTerg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a225-7b69-ba92-d56c7e95bf50","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.529Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"72491770c065467653e0cd2f8286669ecad158ce1c93b4703969da10d4cc67c2"}', '770c280b2cbec118a7020bd2708bddf27932fd54c4df2c5f2f3a18ec2e58398c', '44b092025ab79a6fda67832a5dcb8ae39539cfe2fa4e4e53809e04e4ce902e08', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', 1, '2026-12-31 05:56:15.536+00', 187, '1079', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5rrpVLpzPlJjq1vLogM/Iw==","event":{"id":"01a2caab-a230-7ee2-879e-9d39c9fe8583","request":{"title":"Each stage has its time, and the first is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T05:56:15.536Z","autoApproval":null}}', '{"approvalId":"01a2caab-a230-7ee2-879e-9d39c9fe8583","version":1,"type":"requested","at":"2026-12-31T05:56:15.536Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"04cfd5847774094a6a7ec399e53edbff8b385b074f613ff32b2af099b953ffae"}', '0000000000000000000000000000000000000000000000000000000000000000', '2a2f8c3421e01d7c10b70165b9eee14d199f5e3f1f9ff399b4768d880d229057', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', 1, '2026-12-31 05:56:15.541+00', 188, '1080', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"K1UGoLW4BLY2SmABcjR4zA==","event":{"id":"01a2caab-a235-74c3-8348-deb9a0a51526","request":{"title":"Each stage has its time, and the last is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T05:56:15.541Z","autoApproval":null}}', '{"approvalId":"01a2caab-a235-74c3-8348-deb9a0a51526","version":1,"type":"requested","at":"2026-12-31T05:56:15.541Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d28dc08cf29ce6b3dd9c020ee3f3dcaeeb9eb2eb6c77c5915fa4ea6b2d02639d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ef76eb7adc173a7f0732601a9142ae948dfefc3f87a0360140912c6bfb62d8e5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', 2, '2026-12-31 05:56:15.545+00', 189, '1081', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LBVuDg/8B02scQCP80Z9ng==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2caab-a235-74c3-8348-deb9a0a51526","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.545Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5038983d6567b775ade122fec255ec8453481654bbdf840eaeca39ed5f6bf70b"}', 'ef76eb7adc173a7f0732601a9142ae948dfefc3f87a0360140912c6bfb62d8e5', '46c4895b3342f3e81f3981f148776e82ddaa2ec4692a0b09b02d303a9834f2ba', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', 3, '2026-12-31 05:56:15.545+00', 190, '1081', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"klUasf/bcNJbyeICYmMYbA==","event":{"stage":1,"deadline":"2027-01-02T05:56:15.545Z"}}', '{"approvalId":"01a2caab-a235-74c3-8348-deb9a0a51526","version":3,"type":"stage-opened","at":"2026-12-31T05:56:15.545Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"31967a5843741bc27f2ec4ab1b1b59b30bdc909c728c2123fd473b22846af521"}', '46c4895b3342f3e81f3981f148776e82ddaa2ec4692a0b09b02d303a9834f2ba', 'd592bdab7e2935748705be6e8f6a964ac0f52c320087d2144fff9fd39649206e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', 4, '2026-12-31 05:56:15.783+00', 191, '1087', 'pseudonymized', '{"type":"pseudonymized","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"S0/QHWnli7Wo1eDXOljgFg==","event":{"person":"user:leaver@example.com","pseudonym":"user:(erased 82e887ec)"}}', '{"approvalId":"01a2caab-a1d3-7862-9d8e-debed15125d1","version":4,"type":"pseudonymized","at":"2026-12-31T05:56:15.783Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0d8d01d817e724957bdb2909923aaea9b7685d3d3901df4f6ae45616983e1d52"}', '879292843d85a5bcd0386b43a29077ba3cb3f51c0c7e63b5dd49f4de0521ee27', '0bbad94d0b8406e6f967e5dec60ffa4e3571d6d2b361f71fa9004932ff41a2bb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 4, '2026-12-31 05:56:15.827+00', 192, '1091', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"SdFppQ0jAvcvxEALWTSJ/g==","event":{"versions":[1,2,3],"reason":"Asked for"}}', '{"approvalId":"01a2caab-a1eb-7415-a2ed-9dedcb6acfd4","version":4,"type":"erased","at":"2026-12-31T05:56:15.827Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8eeee6ebaffc7870a505094935c9f5ba164156abdb36f1323e817a2fd6d094a1"}', 'ace15de4edde964d7e913b08af6c11067043bcb999f4824b1e8e9912b3ff7762', '2573a577b30c87fb8a2c97c609702ca6b1f3e735cf1a5bb34156ce97539cf55b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 2, '2026-12-31 05:56:15.477+00', 177, '1067', 'vote-cast', NULL, '{"approvalId":"01a2caab-a1eb-7415-a2ed-9dedcb6acfd4","version":2,"type":"vote-cast","at":"2026-12-31T05:56:15.477Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"cdc0a8fc73684a4c653b6380f36bd6acb00667169de962d5f68a67c5b6ce958b"}', 'f7036c4df1597d56ebbfe133bb702570b2128fce5cef71fead65176bb872aa5f', '54c4fc5b8ff86aab24414c98d8e85c497498aa793268e0a6036359620a40e6bf', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 3, '2026-12-31 05:56:15.477+00', 178, '1067', 'decided', NULL, '{"approvalId":"01a2caab-a1eb-7415-a2ed-9dedcb6acfd4","version":3,"type":"decided","at":"2026-12-31T05:56:15.477Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"97c509182a02db53a48b8716b97c268212fc09ac14212a161a2489a232f1e164"}', '54c4fc5b8ff86aab24414c98d8e85c497498aa793268e0a6036359620a40e6bf', 'ace15de4edde964d7e913b08af6c11067043bcb999f4824b1e8e9912b3ff7762', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', 1, '2026-12-31 05:56:45.51+00', 200, '1181', 'requested', '{"type":"requested","actor":"user:late","channel":"api","address":"127.0.0.1","key":null,"salt":"DNWc6is+CL9Dk020KZ1rzg==","event":{"id":"01a2caac-1746-793a-a34d-eedc48b6ee25","request":{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-31T05:56:48.510Z","autoApproval":null}}', '{"approvalId":"01a2caac-1746-793a-a34d-eedc48b6ee25","version":1,"type":"requested","at":"2026-12-31T05:56:45.510Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8b84491725f1101b9cf4729d20ce0c00d3aa9e6ecb3d8a0ae7c3f7baeb75eedd"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a69741c8b4552285ef4c5a245b728923274fbcdd73b9109a8c6db5fc771b03a8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', 1, '2026-12-31 05:56:40.378+00', 193, '1153', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"XkQD7R8F1mqhGHEDXx9PNA==","event":{"id":"01a2caac-02c9-76d4-98cc-79c9bd6f6372","request":{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae","call":{"$type":"policies","edits":[{"name":"applied","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-03T05:56:40.378Z","autoApproval":null}}', '{"approvalId":"01a2caac-02c9-76d4-98cc-79c9bd6f6372","version":1,"type":"requested","at":"2026-12-31T05:56:40.378Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e0f9f34c383a1cf9e4c8c6ab12ba6e65d9bad873761ccda1c94f935477b53604"}', '0000000000000000000000000000000000000000000000000000000000000000', '4014cdb6ca6316b1b2e759e46417310659f8f3a28730ae976aadb856b501641e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', 1, '2026-12-31 05:56:40.634+00', 194, '1160', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"7+InnmxNOh9Jy/3FMy/lRA==","event":{"id":"01a2caac-040e-7bb9-a812-2580cb442afb","request":{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d","call":{"$type":"policies","edits":[{"name":"approved","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-03T05:56:40.634Z","autoApproval":null}}', '{"approvalId":"01a2caac-040e-7bb9-a812-2580cb442afb","version":1,"type":"requested","at":"2026-12-31T05:56:40.634Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3b36f14fdea3100f7aac231fe4ef6b17496e83d92f3744db1afde718dfc70570"}', '0000000000000000000000000000000000000000000000000000000000000000', '3a67c0d5bd0f6b8f70199ae25ddf5951eacf51aa03053a27ebd0905d2ac9ce78', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-0455-7319-92af-78a39a318bab', 1, '2026-12-31 05:56:40.689+00', 195, '1165', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"qDeUfDCfKBXoOLDWyUxLoA==","event":{"id":"01a2caac-0455-7319-92af-78a39a318bab","request":{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811","call":{"$type":"policies","edits":[{"name":"pending","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-03T05:56:40.689Z","autoApproval":null}}', '{"approvalId":"01a2caac-0455-7319-92af-78a39a318bab","version":1,"type":"requested","at":"2026-12-31T05:56:40.689Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"236fa69bff120086025cbae099382a429c7d90b094b5a69212504dfe0b9c20a6"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b5e91fbc4c1d7cb023bc522ac5c6043ff0cd927b6fedf72d930fd9ba620f222d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', 2, '2026-12-31 05:56:40.709+00', 196, '1166', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CNS5BxZl5ryX6I+OjMTCaA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2caac-02c9-76d4-98cc-79c9bd6f6372","version":2,"type":"vote-cast","at":"2026-12-31T05:56:40.709Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5662bf5e77790ab08e1d1adbcc28fce9acde2ec845081b1d05f6174458b7c0e8"}', '4014cdb6ca6316b1b2e759e46417310659f8f3a28730ae976aadb856b501641e', '876be80b3f9645f4c2f42ed0f9f7fafa27a0b4ec91815f4c76f432f776e82460', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', 3, '2026-12-31 05:56:40.709+00', 197, '1166', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"OZDt8R728CP4wslcuXXyeg==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caac-02c9-76d4-98cc-79c9bd6f6372","version":3,"type":"decided","at":"2026-12-31T05:56:40.709Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"56cd881d0a213673801d0262f476895d4777db1d885350a99c834f55f3b4b8f8"}', '876be80b3f9645f4c2f42ed0f9f7fafa27a0b4ec91815f4c76f432f776e82460', '47cbaa7368e6f193302c0894ebac1257aff5869d81d0d1f380d972803b2db5ca', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', 2, '2026-12-31 05:56:40.719+00', 198, '1167', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NwE0MkEGLrcUA0ItINVFwQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2caac-040e-7bb9-a812-2580cb442afb","version":2,"type":"vote-cast","at":"2026-12-31T05:56:40.719Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c8a09187f4512537f5c00fb2ec31829265d34e76d985169ede05cf9376e7795a"}', '3a67c0d5bd0f6b8f70199ae25ddf5951eacf51aa03053a27ebd0905d2ac9ce78', '44daeee2fef4564005b6f52f457301e81cc61e537c798f4ba354840a292367a8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', 3, '2026-12-31 05:56:40.719+00', 199, '1167', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ehUa6Zl+6DDIYFbTZpUeaA==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2caac-040e-7bb9-a812-2580cb442afb","version":3,"type":"decided","at":"2026-12-31T05:56:40.719Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"5832d15b8598af6ef5bc4fd6c59d639b836f4bc46ff691175259d22aa2336237"}', '44daeee2fef4564005b6f52f457301e81cc61e537c798f4ba354840a292367a8', '0f511ba1e93f7c12ec0c6e1e29c02b94245cb199b2aa9794bcb637e6569ac846', NULL);


--
-- Data for Name: approval_intents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_intents VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', '2026-12-31 05:56:45.52+00', 1, 5, 1, 'requested', '{in-app}', '{user:nobody}');


--
-- Data for Name: approval_notifications; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_notifications VALUES ('5949afe4-c393-400b-9a50-cb1d42d6b114', '00000000-e899-4ad3-8636-1e324ee05325', 1, 2, 15, '2026-12-31 05:56:04.50705+00', 'notice', 'group:security', 'in-app', 'group:security', 'policy-change', '{}', false, false, 'files:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:04.507Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:04.504407+00', NULL, '2026-12-31 05:56:04.50705+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7e650b2e-049b-428c-ad90-86811ab8f0ab', '00000000-e899-4ad3-8636-1e324ee05325', 1, 2, 15, '2026-12-31 05:56:04.50705+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'files:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:04.507Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:04.504407+00', NULL, '2026-12-31 05:56:04.50705+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7176e071-3adb-4c1b-81ec-3b943b8b5059', '00000000-645c-401d-a04a-98b68d6409fb', 1, 2, 5, '2026-12-31 05:56:04.56873+00', 'notice', 'user:dave', 'in-app', 'user:dave', 'policy-change', '{}', false, false, 'retired:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:04.568Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:04.567966+00', NULL, '2026-12-31 05:56:04.56873+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('21ba52c3-9eb4-49ee-8022-0b9795f374ec', '00000000-e899-4ad3-8636-1e324ee05325', 1, 2, 15, '2026-12-31 05:56:04.50705+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'files:2', 'pending', 0, 0, '2026-12-31 06:02:00.206813+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:47897: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f5151785-cc9a-44b1-8cbc-ba7a268abcb4', '00000000-e899-4ad3-8636-1e324ee05325', 1, 2, 15, '2026-12-31 05:56:04.50705+00', 'notice', 'user:carol@example.com', 'email', 'carol@example.com', 'policy-change', '{}', false, false, 'files:2', 'pending', 0, 0, '2026-12-31 06:01:14.222329+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:47897: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('69767bef-f3f2-85a5-945a-57c9b0d62cad', '01a2caab-9149-7670-9a8b-5119eb15ecf7', 1, 3, 3, '2026-12-31 05:56:11.246+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.284Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.398172+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('51397d46-540a-8cf4-abaf-0cecd874056a', '01a2caab-91f2-7e07-8e13-fd20ae4ba077', 1, 1, 9, '2026-12-31 05:56:11.379+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bd50a913-5fcc-861f-9f2c-9a755fcf6866', '01a2caab-91f2-7e07-8e13-fd20ae4ba077', 3, 1, 9, '2026-12-31 05:56:11.401+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.654446+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e1bfb8d4-3df5-8b32-b7bd-483a2117d9bd', '01a2caab-919b-762d-900c-7b880b84b08e', 1, 0, 18, '2026-12-31 05:56:11.298+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.686781+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00269836-9b4a-835e-8ea2-df93ca56793f', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 2, 1, 16, '2026-12-31 05:56:11.524+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.686781+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('05bdaa86-5f04-8393-b90d-79ec92ac0858', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 1, 1, 16, '2026-12-31 05:56:11.473+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.686781+00', NULL, '2026-12-31 05:56:11.736668+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a93cda46-5904-8c3d-8a34-2e648417e9b1', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 1, 1, 16, '2026-12-31 05:56:11.473+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.686781+00', NULL, '2026-12-31 05:56:11.736668+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9a783121-135e-8305-aabc-59e13e38f43e', '01a2caab-91ac-76b5-9721-eeb6ad234cbf', 1, 1, 27, '2026-12-31 05:56:11.373+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.654446+00', '2026-12-31 05:56:21.728369+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d686253f-6a70-80e6-b158-c0a8fa474abf', '01a2caab-919b-762d-900c-7b880b84b08e', 1, 0, 18, '2026-12-31 05:56:11.298+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.525Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.686781+00', '2026-12-31 05:56:21.728452+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4e5ce11d-b0da-8a80-831e-62278329ec43', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 3, 1, 16, '2026-12-31 05:56:11.571+00', 'voteCast', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a23e35db-1721-86be-8af1-8e3de81c0e0a', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 4, 1, 16, '2026-12-31 05:56:11.571+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('348b7a49-f1d6-82da-99c6-59dc392da51b', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 4, 1, 16, '2026-12-31 05:56:11.571+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('164f3dda-5a20-8663-8f08-3bf6ca27e7ad', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 4, 1, 16, '2026-12-31 05:56:11.571+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bd4f4850-40f1-82d1-90f6-62975d13b7c2', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 4, 1, 16, '2026-12-31 05:56:11.571+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('dfb9b1d3-e296-8963-a92e-595cae0abf7b', '01a2caab-924b-7812-8ab9-bc67e2cadfe4', 5, 1, 16, '2026-12-31 05:56:11.621+00', 'commented', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c1945678-a197-8720-9515-171d44c67bad', '01a2caab-9302-7a74-a4ca-76300430f6f0', 1, 1, 6, '2026-12-31 05:56:11.652+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bafc3e5e-fe8f-81ff-945e-29611499e350', '01a2caab-9302-7a74-a4ca-76300430f6f0', 3, 1, 6, '2026-12-31 05:56:11.683+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.736668+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6e962899-fd62-846f-84e0-5b65ac410591', '01a2caab-93b6-7347-ac63-d780a334d6b4', 1, 1, 4, '2026-12-31 05:56:11.833+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('20d0c55a-c130-8760-bbc3-0056968fc168', '01a2caab-93b6-7347-ac63-d780a334d6b4', 2, 1, 4, '2026-12-31 05:56:11.873+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.913985+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('06e8d878-cb24-81e3-afcc-74f1e4319682', '01a2caab-93b6-7347-ac63-d780a334d6b4', 2, 1, 4, '2026-12-31 05:56:11.873+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.913985+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a3ecb151-0fdf-820f-869f-d7627e06a47b', '01a2caab-9465-766d-9fa4-30e80aeb1d79', 1, 1, 15, '2026-12-31 05:56:12.007+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.024274+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0cae7761-9732-8e99-899a-f848a2382164', '01a2caab-9465-766d-9fa4-30e80aeb1d79', 2, 1, 15, '2026-12-31 05:56:12.013+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.024274+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('aa2cbf4e-5b26-8088-8609-8d2f217f5330', '01a2caab-9465-766d-9fa4-30e80aeb1d79', 3, 1, 15, '2026-12-31 05:56:12.019+00', 'commented', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3098101f-820a-83db-8159-eefe302aa689', '01a2caab-9465-766d-9fa4-30e80aeb1d79', 4, 1, 15, '2026-12-31 05:56:12.027+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('24f0d4ae-92ec-8609-9323-d565c7d47f86', '01a2caab-94a7-7d90-9557-437bfe568d0c', 1, 1, 18, '2026-12-31 05:56:12.078+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ce5eba3a-1547-8928-92e1-2422cb98e67e', '01a2caab-94a7-7d90-9557-437bfe568d0c', 2, 1, 18, '2026-12-31 05:56:12.092+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7c106b68-53f7-8b1e-b1f2-1f1337abfbc5', '01a2caab-94a7-7d90-9557-437bfe568d0c', 3, 1, 18, '2026-12-31 05:56:12.092+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('be338843-aebe-8463-a221-b63268ac0e78', '01a2caab-94a7-7d90-9557-437bfe568d0c', 3, 1, 18, '2026-12-31 05:56:12.092+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('73b22ae4-49ac-824c-9b90-02e2401368e5', '01a2caab-93b6-7347-ac63-d780a334d6b4', 1, 1, 4, '2026-12-31 05:56:11.833+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.913985+00', '2026-12-31 05:56:21.728476+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8863b717-1a57-8df8-b772-e897ede5d92c', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 2, 1, 25, '2026-12-31 05:56:11.727+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c000c58b-f09a-8d59-8e60-ab047313b21e', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 4, 1, 25, '2026-12-31 05:56:11.735+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('49e39fa7-96c4-8ad2-95da-900583d2c1ed', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 4, 1, 25, '2026-12-31 05:56:11.735+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1c4236d7-6002-84ec-b77e-1afd74f92faf', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 4, 1, 25, '2026-12-31 05:56:11.735+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a1ba06b2-c759-88aa-97d8-85fcf539a19a', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 4, 1, 25, '2026-12-31 05:56:11.735+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4505a233-ce6e-8727-a736-1421672d43de', '01a2caab-9361-7bab-ba55-91a4cbaf44fd', 1, 1, 21, '2026-12-31 05:56:11.748+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4edf45ac-6a26-8a02-9371-c8933180e4ef', '01a2caab-9361-7bab-ba55-91a4cbaf44fd', 2, 1, 21, '2026-12-31 05:56:11.767+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f941bbee-9290-86f2-aa6e-157003940710', '01a2caab-9361-7bab-ba55-91a4cbaf44fd', 3, 1, 21, '2026-12-31 05:56:11.788+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b3151c14-ea17-83cd-86e1-8809afeb8e82', '01a2caab-9394-7f95-9534-e9495b13edea', 1, 1, 6, '2026-12-31 05:56:11.799+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f306a80a-4ae5-88ed-87fb-f6ba3a3f8338', '01a2caab-9394-7f95-9534-e9495b13edea', 2, 1, 6, '2026-12-31 05:56:11.805+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('acf597ae-7a18-837b-ab44-10f33e85aaca', '01a2caab-9394-7f95-9534-e9495b13edea', 3, 1, 6, '2026-12-31 05:56:11.811+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('18492443-173e-8b6e-ba62-aa9513ac5149', '01a2caab-9394-7f95-9534-e9495b13edea', 4, 1, 6, '2026-12-31 05:56:11.816+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0637af38-cd29-8c2b-8d0d-2bbce924910b', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 1, 1, 25, '2026-12-31 05:56:11.691+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.764052+00', NULL, '2026-12-31 05:56:11.894692+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e1e79547-d54d-8502-ac4e-49c286743e72', '01a2caab-9329-7a9a-a92c-0b41a47d2a67', 1, 1, 25, '2026-12-31 05:56:11.691+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.705Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.764052+00', NULL, '2026-12-31 05:56:11.894692+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3fe27490-a819-8f27-a5c8-91f38eff29ae', '01a2caab-93f8-7a6f-bea5-5cb401ab662c', 1, 1, 26, '2026-12-31 05:56:11.901+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('799cf06e-74b2-87e2-9e52-ce731f16ca6e', '01a2caab-9486-7523-bef4-2f9525ec9d9f', 3, 1, 1, '2026-12-31 05:56:12.062+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.166557+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a8ae48c4-9c2b-8efc-a4fd-b6ea4b65e4e0', '01a2caab-9361-7bab-ba55-91a4cbaf44fd', 1, 1, 21, '2026-12-31 05:56:11.748+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', '2026-12-31 05:56:21.728499+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f6a5f454-c70a-844e-b9a1-c9721d9b1ea9', '01a2caab-9394-7f95-9534-e9495b13edea', 1, 1, 6, '2026-12-31 05:56:11.799+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:11.875Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:11.894692+00', '2026-12-31 05:56:21.728517+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('edc4594f-1215-8175-a9df-31d904ebac56', '01a2caab-93f8-7a6f-bea5-5cb401ab662c', 2, 1, 26, '2026-12-31 05:56:11.914+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f35bfda0-6ad6-8d88-ab7b-64e9b20dedbb', '01a2caab-93f8-7a6f-bea5-5cb401ab662c', 2, 1, 26, '2026-12-31 05:56:11.914+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('75f5a20f-f791-8200-80e0-7ff731994602', '01a2caab-93f8-7a6f-bea5-5cb401ab662c', 3, 1, 26, '2026-12-31 05:56:11.929+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8bd83f70-ace6-8249-a069-e1d741a7df95', '01a2caab-941e-784a-82ab-52ad3fe371eb', 1, 1, 3, '2026-12-31 05:56:11.937+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1e06d3f3-e165-804e-af84-93cfdc309c7e', '01a2caab-941e-784a-82ab-52ad3fe371eb', 2, 1, 3, '2026-12-31 05:56:11.942+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('312554a5-e694-8e68-a848-770507791833', '01a2caab-941e-784a-82ab-52ad3fe371eb', 2, 1, 3, '2026-12-31 05:56:11.942+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bd6e2927-b114-8fad-b11f-f9d0b986dbb2', '01a2caab-941e-784a-82ab-52ad3fe371eb', 3, 1, 3, '2026-12-31 05:56:11.967+00', 'delegationRevoked', 'user:dave', 'in-app', 'user:dave', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a4618d12-e936-8990-a721-cf4ab887d605', '01a2caab-941e-784a-82ab-52ad3fe371eb', 3, 1, 3, '2026-12-31 05:56:11.967+00', 'delegationRevoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9ac39570-ed40-8b09-ba00-6140688f9a1b', '01a2caab-941e-784a-82ab-52ad3fe371eb', 4, 1, 3, '2026-12-31 05:56:11.976+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2acf80a8-3cd0-8607-a8f8-b0965f042445', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 1, 1, 16, '2026-12-31 05:56:11.982+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cdb0b552-3cb9-801b-831e-064a33a2cf94', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 2, 1, 16, '2026-12-31 05:56:11.988+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5e342e08-cfca-8b02-ac3f-2b2563c2824e', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 2, 1, 16, '2026-12-31 05:56:11.988+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('55190b8d-4996-82a5-aa68-3ec0a1ff9e96', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 3, 1, 16, '2026-12-31 05:56:11.993+00', 'delegated', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9931cae9-aab2-8815-a90a-5cb3553aa6ac', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 3, 1, 16, '2026-12-31 05:56:11.993+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b736921d-97c1-8520-a950-497588b37609', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 4, 1, 16, '2026-12-31 05:56:12+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5e45b116-7074-8cda-8b39-7c57ecb2c1e7', '01a2caab-9486-7523-bef4-2f9525ec9d9f', 1, 1, 1, '2026-12-31 05:56:12.042+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('68c1e729-6e7f-822a-a775-abf4a84928f7', '01a2caab-9486-7523-bef4-2f9525ec9d9f', 2, 1, 1, '2026-12-31 05:56:12.062+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.166557+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('435d3048-96d3-843f-b804-daf889df0278', '01a2caab-9486-7523-bef4-2f9525ec9d9f', 3, 1, 1, '2026-12-31 05:56:12.062+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.166557+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7752f137-85e4-8001-b232-81b13bd9e97a', '01a2caab-93f8-7a6f-bea5-5cb401ab662c', 1, 1, 26, '2026-12-31 05:56:11.901+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', '2026-12-31 05:56:21.728534+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('60eca5f1-74bf-8e14-a73c-4a09fef3c8c4', '01a2caab-941e-784a-82ab-52ad3fe371eb', 1, 1, 3, '2026-12-31 05:56:11.937+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', '2026-12-31 05:56:21.728551+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('64699d88-7614-8c86-bf1a-648633cc9720', '01a2caab-944b-7a6d-8f3a-0e3f20d79142', 1, 1, 16, '2026-12-31 05:56:11.982+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.018Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.032248+00', '2026-12-31 05:56:21.728567+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('371f4c95-d991-805d-b0b7-af8beaf79b0e', '01a2caab-94a7-7d90-9557-437bfe568d0c', 3, 1, 18, '2026-12-31 05:56:12.092+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1d94c371-de36-8c0a-994e-3ed6c5db4e18', '01a2caab-94a7-7d90-9557-437bfe568d0c', 4, 1, 18, '2026-12-31 05:56:12.103+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ae54bf73-8b7f-812b-a5f0-09e5508a504b', '01a2caab-94a7-7d90-9557-437bfe568d0c', 6, 1, 18, '2026-12-31 05:56:12.12+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2c1d52d4-7619-8969-a9a1-d6bfe8f29a46', '01a2caab-94a7-7d90-9557-437bfe568d0c', 6, 1, 18, '2026-12-31 05:56:12.12+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a9585d09-bf6e-8c9e-9e3f-f8646b2c7112', '01a2caab-94a7-7d90-9557-437bfe568d0c', 6, 1, 18, '2026-12-31 05:56:12.12+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('04b66551-bab9-83e1-b926-85694e5cf174', '01a2caab-94a7-7d90-9557-437bfe568d0c', 6, 1, 18, '2026-12-31 05:56:12.12+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fec0043b-4019-8f9f-ada9-83bb404f73fb', '01a2caab-951c-7a16-bba3-f1d48efce3c4', 1, 1, 18, '2026-12-31 05:56:12.191+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bad48bc2-63ae-815f-9e78-33eb1fdb7ef9', '01a2caab-952b-734f-89f2-5d01020d3470', 1, 1, 14, '2026-12-31 05:56:12.208+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3a46364a-2330-8be1-a013-e0054056f028', '01a2caab-952b-734f-89f2-5d01020d3470', 2, 1, 14, '2026-12-31 05:56:12.233+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('72c44fe5-b5db-8cf6-94a0-4bbc74e49204', '01a2caab-952b-734f-89f2-5d01020d3470', 3, 1, 14, '2026-12-31 05:56:12.233+00', 'escalated', 'user:dave', 'in-app', 'user:dave', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('354c3c4f-fb33-8ff5-8c4d-5139492547e0', '01a2caab-952b-734f-89f2-5d01020d3470', 3, 1, 14, '2026-12-31 05:56:12.233+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e9f7615-e0cd-8715-8d51-759bab9d0c75', '01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', 2, 1, 0, '2026-12-31 05:56:12.391+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.394Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.398793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5916e77b-5bb9-839e-99ee-b683c3a46619', '01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', 1, 1, 0, '2026-12-31 05:56:12.401+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.423Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.426966+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b92fe804-c55c-8776-982c-672ff4b0adad', '01a2caab-960d-7d69-910e-79659fb9892b', 1, 1, 15, '2026-12-31 05:56:12.432+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eec0b53d-65eb-8803-80eb-4a8ca3bb344d', '01a2caab-960d-7d69-910e-79659fb9892b', 1, 1, 15, '2026-12-31 05:56:12.432+00', 'requested', 'user:list@example.com', 'in-app', 'user:list@example.com', 'approval-requested', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f8707bdf-82da-8025-a1b8-7da4e30dfa62', '01a2caab-94e4-710c-998a-5eb86d56716c', 1, 1, 26, '2026-12-31 05:56:12.134+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', NULL, '2026-12-31 05:56:12.832915+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6ce06959-ca4e-8f30-a3a7-7f4386786b57', '01a2caab-94a7-7d90-9557-437bfe568d0c', 6, 1, 18, '2026-12-31 05:56:12.12+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.158591+00', '2026-12-31 05:56:21.728585+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e4a8c2af-dc2c-8f55-b41e-0b5f98652dd0', '01a2caab-952b-734f-89f2-5d01020d3470', 1, 1, 14, '2026-12-31 05:56:12.208+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', '2026-12-31 05:56:21.728602+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('03c8a7eb-03e6-8db2-871f-0efa3051db16', '01a2caab-952b-734f-89f2-5d01020d3470', 3, 1, 14, '2026-12-31 05:56:12.233+00', 'escalated', 'group:security', 'in-app', 'group:security', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.290736+00', '2026-12-31 05:56:21.728618+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ee12c12b-2957-8a54-9f8a-c84c47b01da3', '01a2caab-9486-7523-bef4-2f9525ec9d9f', 3, 1, 1, '2026-12-31 05:56:12.062+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.139Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.166557+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('906009db-36de-853b-9d48-00d8f5396bfb', '01a2caab-9522-7359-90ef-adf4f71b246b', 1, 1, 23, '2026-12-31 05:56:12.196+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2787fac4-5602-82ac-8a57-17fbe605bdb3', '01a2caab-9522-7359-90ef-adf4f71b246b', 1, 1, 23, '2026-12-31 05:56:12.196+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('42e4afeb-00e5-8175-aaec-3e2d0512844a', '01a2caab-9522-7359-90ef-adf4f71b246b', 3, 1, 23, '2026-12-31 05:56:12.2+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0c804be2-4f41-8878-84d7-5b124541c43f', '01a2caab-9522-7359-90ef-adf4f71b246b', 3, 1, 23, '2026-12-31 05:56:12.2+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fb13ef4f-6e8b-8ab0-9f53-689a28ca896c', '01a2caab-9552-7812-ba1f-1f492956ad89', 1, 1, 25, '2026-12-31 05:56:12.244+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('67edfb76-7128-8002-984d-325af59abfe6', '01a2caab-9552-7812-ba1f-1f492956ad89', 2, 1, 25, '2026-12-31 05:56:12.253+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1caadff9-1d94-8682-a8cf-f112405304d2', '01a2caab-9566-78b8-ad9f-91518733580a', 1, 1, 8, '2026-12-31 05:56:12.264+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('56dbd600-ee3d-86f7-bfed-6f7860033dba', '01a2caab-9566-78b8-ad9f-91518733580a', 2, 1, 8, '2026-12-31 05:56:12.272+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b5e35747-f634-881f-81d6-abebe5603c2e', '01a2caab-9566-78b8-ad9f-91518733580a', 2, 1, 8, '2026-12-31 05:56:12.272+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5c1f12f9-efd0-8877-89ee-df54cc7b95c4', '01a2caab-957c-7f53-8c13-c9b0a95086f5', 1, 1, 19, '2026-12-31 05:56:12.286+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5e5a97ec-cbb3-8e5d-a944-44d13315e2bb', '01a2caab-957c-7f53-8c13-c9b0a95086f5', 2, 1, 19, '2026-12-31 05:56:12.31+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.394Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.415983+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5987744b-1cb6-81d1-bd2d-4b1c3d7ca3c9', '01a2caab-957c-7f53-8c13-c9b0a95086f5', 2, 1, 19, '2026-12-31 05:56:12.31+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.394Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.415983+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b71030d6-4a8c-8a8e-9b1b-33e698bce0cf', '01a2caab-95a8-7181-a791-bafd601ec0dc', 1, 1, 22, '2026-12-31 05:56:12.331+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6d3322e6-dd4d-8754-ae98-14a31c14a744', '01a2caab-95a8-7181-a791-bafd601ec0dc', 2, 1, 22, '2026-12-31 05:56:12.348+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.394Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.415983+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00f4675b-4d54-8fda-b9a7-58c1eef6a469', '01a2caab-95a8-7181-a791-bafd601ec0dc', 2, 1, 22, '2026-12-31 05:56:12.348+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.394Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.415983+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0adb81e4-2d51-8eb0-9a93-f10acf9764dd', '01a2caab-94ed-709d-b81e-92a752740781', 1, 1, 1, '2026-12-31 05:56:12.145+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, '2026-12-31 05:56:12.832915+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3035fc3c-47f0-82f2-90ab-b7423884c0e1', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 2, 1, 6, '2026-12-31 05:56:12.529+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.695Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.705468+00', NULL, '2026-12-31 05:56:13.437103+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6c485017-32da-8d5d-ac42-961f3475d09f', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 1, 1, 6, '2026-12-31 05:56:12.184+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', NULL, '2026-12-31 05:56:13.437103+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('97f0e5bd-87f4-8bd3-87b1-73bf56148397', '01a2caab-9522-7359-90ef-adf4f71b246b', 3, 1, 23, '2026-12-31 05:56:12.2+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.273Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.287+00', '2026-12-31 05:56:21.728636+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fce49520-a54b-80b8-ab6b-96e46302d4cd', '01a2caab-960d-7d69-910e-79659fb9892b', 2, 1, 15, '2026-12-31 05:56:12.444+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('10dcb951-0dff-8659-bee7-03f37ea44326', '01a2caab-9629-758b-82cb-af57224afb51', 1, 1, 17, '2026-12-31 05:56:12.459+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('561776db-38bf-8cfb-825e-f5288616d0b3', '01a2caab-9629-758b-82cb-af57224afb51', 1, 1, 17, '2026-12-31 05:56:12.459+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ac184240-16f4-86f1-a119-b708a8cc2156', '01a2caab-9629-758b-82cb-af57224afb51', 2, 1, 17, '2026-12-31 05:56:12.463+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0ab7f823-da0e-836f-90ec-f2bcf9168117', '01a2caab-9629-758b-82cb-af57224afb51', 4, 1, 17, '2026-12-31 05:56:12.472+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7cf3a584-3ea5-8fbf-954e-9cd07c575a06', '01a2caab-9629-758b-82cb-af57224afb51', 4, 1, 17, '2026-12-31 05:56:12.472+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4f55fe3a-7fb6-8c2d-90b0-71e6ea84ffc7', '01a2caab-9629-758b-82cb-af57224afb51', 4, 1, 17, '2026-12-31 05:56:12.472+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8c5f0ff7-4c71-813d-a7c9-15e409dffb28', '01a2caab-9629-758b-82cb-af57224afb51', 4, 1, 17, '2026-12-31 05:56:12.472+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('91c212a6-a169-8da6-a746-e50722f816ce', '01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 1, 1, 6, '2026-12-31 05:56:12.478+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3603144a-9530-8622-b0c7-f2f18a90cdb8', '01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 3, 1, 6, '2026-12-31 05:56:12.483+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f98df4ac-b654-86ba-9dee-c7c2cceeeb43', '01a2caab-9646-7ffe-8a0e-62af1dab3939', 1, 1, 9, '2026-12-31 05:56:12.488+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d2e96bbf-2180-88c9-b0aa-e2363c080892', '01a2caab-9646-7ffe-8a0e-62af1dab3939', 3, 1, 9, '2026-12-31 05:56:12.492+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1505319c-a15b-82d1-8946-14961d33cfe2', '01a2caab-9650-7fc1-9c30-db5ee263894e', 1, 1, 20, '2026-12-31 05:56:12.499+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fd4ebf11-a337-8f6f-b604-13fc5588f1aa', '01a2caab-9650-7fc1-9c30-db5ee263894e', 3, 1, 20, '2026-12-31 05:56:12.505+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fe3ae81a-6b12-821e-a20d-345f67c72fd9', '01a2caab-9650-7fc1-9c30-db5ee263894e', 3, 1, 20, '2026-12-31 05:56:12.505+00', 'decided', 'callback:busy', 'webhook', 'busy', 'approval-decided', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-31 05:56:12.556539+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7bf2c016-353f-8ae9-9a6c-6607e01b1342', '01a2caab-9662-7bb5-9b51-0722dac37b6a', 1, 1, 4, '2026-12-31 05:56:12.521+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('08b8e46d-3804-888b-98a6-ec2a168507be', '01a2caab-9621-7bfb-9df9-aaffc26081d0', 1, 1, 22, '2026-12-31 05:56:12.452+00', 'requested', 'user:away@example.com', 'in-app', 'user:away@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('35093475-b1a5-8dc5-b4dc-672a95578b8f', '01a2caab-9650-7fc1-9c30-db5ee263894e', 1, 1, 20, '2026-12-31 05:56:12.499+00', 'requested', 'callback:busy', 'webhook', 'busy', 'approval-requested', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-31 06:01:30.7827+00', NULL, NULL, false, NULL, NULL, 'The endpoint is busy (503).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cd7272a8-602f-80ed-a674-75aa41662360', '01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 1, 1, 6, '2026-12-31 05:56:12.478+00', 'requested', 'callback:ok', 'webhook', 'ok', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.590Z", "code": 204, "error": null, "status": "Sent", "durationMs": 142}]', '2026-12-31 05:56:12.76913+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c9d89f53-415c-8b20-a14d-f6e560ca5b7b', '01a2caab-9646-7ffe-8a0e-62af1dab3939', 1, 1, 9, '2026-12-31 05:56:12.488+00', 'requested', 'callback:gone', 'webhook', 'gone', 'approval-requested', '{}', false, false, NULL, 'failed', 1, 0, NULL, NULL, NULL, false, NULL, NULL, 'The endpoint no longer exists (410).', '[{"at": "2026-12-31T05:56:12.676Z", "code": 410, "error": "The endpoint no longer exists (410).", "status": "Failed", "durationMs": 57}]', NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bddb5a93-e555-838a-a5ac-6549e5e83c04', '01a2caab-9646-7ffe-8a0e-62af1dab3939', 3, 1, 9, '2026-12-31 05:56:12.492+00', 'decided', 'callback:gone', 'webhook', 'gone', 'approval-decided', '{}', false, false, NULL, 'failed', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The destination is disabled: The endpoint no longer exists (410).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('426eafae-8b66-8ef4-ab5f-1f42ec0e7843', '01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 3, 1, 6, '2026-12-31 05:56:12.483+00', 'decided', 'callback:ok', 'webhook', 'ok', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.983Z", "code": 204, "error": null, "status": "Sent", "durationMs": 8}]', '2026-12-31 05:56:12.993824+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0e2fe785-fea9-83fa-8da0-7659ed1e1a98', '01a2caab-9662-7bb5-9b51-0722dac37b6a', 1, 1, 4, '2026-12-31 05:56:12.521+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.556539+00', '2026-12-31 05:56:21.728711+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eef1929b-94f8-89fd-888e-7d802e79ff47', '01a2caab-9621-7bfb-9df9-aaffc26081d0', 2, 1, 22, '2026-12-31 05:56:12.452+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.578041+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('277c3a76-023c-8e20-b0f8-9f887f9d7a4f', '01a2caab-9621-7bfb-9df9-aaffc26081d0', 2, 1, 22, '2026-12-31 05:56:12.452+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.578041+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d9d53724-c7e2-8a2d-8c74-31911e0d8907', '01a2caab-94e4-710c-998a-5eb86d56716c', 2, 1, 26, '2026-12-31 05:56:12.719+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.832915+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7546c2e2-4a81-8d3e-be41-ab83f193afb8', '01a2caab-94e4-710c-998a-5eb86d56716c', 2, 1, 26, '2026-12-31 05:56:12.719+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.832915+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d345525e-4e54-8da9-9e5f-d3dbe47f4adb', '01a2caab-94ed-709d-b81e-92a752740781', 2, 1, 1, '2026-12-31 05:56:12.77+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.832915+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('02074650-8d19-8f61-a30d-b7eec85bd965', '01a2caab-94ed-709d-b81e-92a752740781', 2, 1, 1, '2026-12-31 05:56:12.77+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.832915+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f11870a9-6518-8d1a-a905-8940ce517bd4', '01a2caab-97e9-7bd4-9fcf-a7b1a231a010', 2, 1, 26, '2026-12-31 05:56:12.986+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.065Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.070298+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('499d8033-87b4-842f-b0ec-39b5faad37b8', '01a2caab-9849-7a88-b3f7-73e7a348d5dd', 2, 1, 29, '2026-12-31 05:56:13.018+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.065Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.070298+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2ea3b33b-9b58-89ba-ae54-258be52ef636', '01a2caab-9849-7a88-b3f7-73e7a348d5dd', 3, 1, 29, '2026-12-31 05:56:13.038+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.065Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.070298+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a68b3873-331c-8433-8e2e-830f10953ab4', '01a2caab-987a-72bc-b5b5-16bd01a2f57f', 3, 1, 27, '2026-12-31 05:56:13.063+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.065Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.070298+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('24fc2e80-6ec5-8785-a04e-af04571bdae2', '01a2caab-987a-72bc-b5b5-16bd01a2f57f', 5, 1, 27, '2026-12-31 05:56:13.081+00', 'revoked', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.184625+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('760bad54-aaab-8efa-a797-4040d0c89359', '01a2caab-98ac-7234-80a2-ee6b5a871fd1', 2, 1, 15, '2026-12-31 05:56:13.102+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.184625+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3b78115a-ae9e-8c48-99bb-76ed85b5dd78', '01a2caab-98c6-767f-8a28-09ded5fb0695', 1, 1, 5, '2026-12-31 05:56:13.128+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43d8dcab-d84f-8ce8-991c-3819367e0644', '01a2caab-98c6-767f-8a28-09ded5fb0695', 3, 1, 5, '2026-12-31 05:56:13.132+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.184625+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cb82d2df-2d1c-8022-a806-90849ded20fe', '01a2caab-987a-72bc-b5b5-16bd01a2f57f', 1, 1, 27, '2026-12-31 05:56:13.054+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, '2026-12-31 05:56:13.184625+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('82689046-80c4-8341-a78c-104753e49990', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 3, 1, 6, '2026-12-31 05:56:13.29+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4e978e3a-c292-82f6-9032-ef553f9cb73c', '01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 1, 1, 20, '2026-12-31 05:56:13.169+00', 'requested', 'group:local-team', 'in-app', 'group:local-team', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8566487a-65fa-8718-a705-0c63472fe9c9', '01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 3, 1, 20, '2026-12-31 05:56:13.185+00', 'decided', 'group:local-team', 'in-app', 'group:local-team', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c9e9cfd2-26cb-8551-bce5-74715d360592', '01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 3, 1, 20, '2026-12-31 05:56:13.185+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e1ea6c4a-87c2-8dbc-9d4b-f2dd09c90a20', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 3, 1, 6, '2026-12-31 05:56:13.29+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, '2026-12-31 05:56:13.437103+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ed3288db-b4f9-8fae-9ed2-c94b80be2f7f', '01a2caab-9662-7bb5-9b51-0722dac37b6a', 2, 1, 4, '2026-12-31 05:56:12.548+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.695Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.705468+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7e90d81c-500f-8a4c-abae-7405c30245d0', '01a2caab-969a-7684-a074-322ca58d85f6', 1, 1, 4, '2026-12-31 05:56:12.58+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43a64379-37cf-8b35-938a-aec63ca9f861', '01a2caab-969a-7684-a074-322ca58d85f6', 3, 1, 4, '2026-12-31 05:56:12.594+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.695Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.705468+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c353acf9-e340-8781-bf90-d5bc841004dc', '01a2caab-951c-7a16-bba3-f1d48efce3c4', 2, 1, 18, '2026-12-31 05:56:12.719+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.844226+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ae4ca3ad-f726-8512-bb03-229c88db1df6', '01a2caab-97ae-71c3-a555-6a2056e60dbf', 1, 1, 9, '2026-12-31 05:56:12.855+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a4c668d7-37dc-8f27-9efe-358936e17c5c', '01a2caab-97ae-71c3-a555-6a2056e60dbf', 3, 1, 9, '2026-12-31 05:56:12.886+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.949Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.953501+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ee3377ee-a79e-8c5e-8895-7b82a3043919', '01a2caab-98b2-7448-9aee-7ad7fdc0524b', 1, 1, 7, '2026-12-31 05:56:13.109+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2897d7cf-1a3d-8eaa-a411-014a985e9734', '01a2caab-98b2-7448-9aee-7ad7fdc0524b', 2, 1, 7, '2026-12-31 05:56:13.113+00', 'voteCast', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.194545+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('532fc2f4-4c20-8054-a86d-375eba12ee21', '01a2caab-98b2-7448-9aee-7ad7fdc0524b', 3, 1, 7, '2026-12-31 05:56:13.113+00', 'stageOpened', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.194545+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('65185c58-684e-899f-99ee-fdfc4f7da7c6', '01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 1, 1, 11, '2026-12-31 05:56:13.137+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('99f902b5-b0f5-8e0a-bae2-6d226d8196cc', '01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 3, 1, 11, '2026-12-31 05:56:13.141+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.194545+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6d83913e-acab-88ac-8b09-a715ac94268a', '01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 4, 1, 11, '2026-12-31 05:56:13.148+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.194545+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('125d580a-5d0f-8004-863f-2a1f57a99425', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 1, 1, 1, '2026-12-31 05:56:15.274+00', 'requested', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f3fce7e9-b138-86d2-a187-56472f03caec', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 2, 1, 1, '2026-12-31 05:56:15.293+00', 'voteCast', 'user:reporter@example.com', 'in-app', 'user:reporter@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d70f843b-288d-8e24-913a-a8f2f9f1dd90', '01a2caab-9662-7bb5-9b51-0722dac37b6a', 3, 1, 4, '2026-12-31 05:56:12.554+00', 'commented', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-progress', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.695Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.705468+00', '2026-12-31 05:56:21.728731+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('622edcbd-dc44-88c4-8a44-6462d2387337', '01a2caab-951c-7a16-bba3-f1d48efce3c4', 2, 1, 18, '2026-12-31 05:56:12.719+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:12.829Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:12.844226+00', '2026-12-31 05:56:21.728816+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('35e6290a-5935-8b7f-9510-6ad0741a63d8', '01a2caab-98b2-7448-9aee-7ad7fdc0524b', 3, 1, 7, '2026-12-31 05:56:13.113+00', 'stageOpened', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.165Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.194545+00', '2026-12-31 05:56:21.728836+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3e8b892b-9fd7-8eff-81c6-31595b23283b', '01a2caab-a103-7db1-a625-0817669b0be9', 1, 1, 19, '2026-12-31 05:56:15.238+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', '2026-12-31 05:56:21.728853+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('610a6ee9-708f-828f-be8f-03cf029b0bc1', '01a2caab-9936-7707-9f9c-862213645a43', 1, 1, 7, '2026-12-31 05:56:13.241+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('45db2d66-448e-881a-886d-a818967125ef', '01a2caab-9940-7016-9635-305dbb3f88b0', 3, 1, 12, '2026-12-31 05:56:13.255+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8da17c8e-064b-8a34-a661-8616a0cbfd15', '01a2caab-9940-7016-9635-305dbb3f88b0', 3, 1, 12, '2026-12-31 05:56:13.255+00', 'decided', 'service:shop-deploy', 'in-app', 'service:shop-deploy', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.297Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.309898+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b78d0b73-2736-855a-b936-f5d811387696', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 4, 1, 6, '2026-12-31 05:56:13.368+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('41bcfd11-d34f-8167-a716-3a849bcb27eb', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 4, 1, 6, '2026-12-31 05:56:13.368+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e5bdf5c0-7d14-8143-b49e-4e8aff22d73d', '01a2caab-998e-7c0f-8376-44c257af2aeb', 1, 1, 7, '2026-12-31 05:56:13.328+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ed503f1b-0270-8d1a-aa30-dd309ef2e94e', '01a2caab-998e-7c0f-8376-44c257af2aeb', 3, 1, 7, '2026-12-31 05:56:13.332+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1d69e6c2-5df3-8496-babc-ac9c9fa3fc71', '01a2caab-998e-7c0f-8376-44c257af2aeb', 4, 1, 7, '2026-12-31 05:56:13.34+00', 'resultReported', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-failed', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b729c8c7-9e7b-8067-85ec-cf0a283adca1', '01a2caab-99a3-7656-b6ae-f60e30f849f9', 1, 1, 7, '2026-12-31 05:56:13.349+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('918b20a0-8afb-891b-a927-e06a2abb798e', '01a2caab-99a3-7656-b6ae-f60e30f849f9', 2, 1, 7, '2026-12-31 05:56:13.353+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('224e4b9f-cabb-82a2-be2d-7b2f08d3397a', '01a2caab-9940-7016-9635-305dbb3f88b0', 1, 1, 12, '2026-12-31 05:56:13.25+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, '2026-12-31 05:56:13.437103+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c648a276-b565-86bc-a1f0-9c425ee41199', '01a2caab-a0dd-741f-ad94-af743507e1bf', 1, 1, 11, '2026-12-31 05:56:15.202+00', 'requested', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.204Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.223206+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0a542fb9-55fc-8315-8fa2-d5480a627385', '01a2caab-a153-79c4-a6af-26eaebcfeb02', 1, 1, 12, '2026-12-31 05:56:15.318+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0aa8f8ab-e5eb-8c62-b9c7-632b0da35722', '01a2caab-a153-79c4-a6af-26eaebcfeb02', 1, 1, 12, '2026-12-31 05:56:15.318+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('49cbce97-cee7-8b50-8b50-f4fde79290b5', '01a2caab-a153-79c4-a6af-26eaebcfeb02', 3, 1, 12, '2026-12-31 05:56:15.327+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.343476+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('59db100d-608a-8405-928b-68eb82cb41df', '01a2caab-a18e-774e-8e59-6f3a91153b61', 1, 1, 21, '2026-12-31 05:56:15.377+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0fad7fa4-268b-89b3-9898-f71ccc7ae6d3', '01a2caab-9501-7772-a80f-fe255ce6e0ac', 4, 1, 6, '2026-12-31 05:56:13.368+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', '2026-12-31 05:56:21.728869+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('957ce886-5daf-86de-bfb0-d50d5b355fe0', '01a2caab-99a3-7656-b6ae-f60e30f849f9', 1, 1, 7, '2026-12-31 05:56:13.349+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:13.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:13.437103+00', '2026-12-31 05:56:21.728885+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b441c507-4b42-8f90-96bf-572465a1fb24', '01a2caab-a153-79c4-a6af-26eaebcfeb02', 3, 1, 12, '2026-12-31 05:56:15.327+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.343476+00', '2026-12-31 05:56:21.728901+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fb54e540-4551-8054-95ef-2d31962e0c1e', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 3, 1, 1, '2026-12-31 05:56:15.293+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1100a164-b708-89a2-85ac-44dc6216a327', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 3, 1, 1, '2026-12-31 05:56:15.293+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('40fafe56-b7db-8740-ab93-8f33afc68768', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 3, 1, 1, '2026-12-31 05:56:15.293+00', 'stageOpened', 'user:reporter@example.com', 'in-app', 'user:reporter@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8c36786b-51f0-8164-a9a7-eeb41660a97d', '01a2caab-a120-7a1d-8c2f-686ec67a4831', 4, 1, 1, '2026-12-31 05:56:15.302+00', 'voteCast', 'user:reporter@example.com', 'in-app', 'user:reporter@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.329Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.35629+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('502741fd-a383-8e92-bf87-0b8301f19fdd', '01a2caab-a163-7a59-9bf9-6b3546d8f110', 1, 1, 2, '2026-12-31 05:56:15.334+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('346e3e22-7bb5-8bc3-8087-cc3f52245185', '01a2caab-a170-7c05-a760-20217f8c7e6e', 2, 1, 26, '2026-12-31 05:56:15.347+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6dfbe930-e1db-805f-9658-e99229949007', '01a2caab-a17e-757a-89c3-3ecf034ab87e', 1, 1, 10, '2026-12-31 05:56:15.364+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0ceb6702-69cd-8357-8fb4-2bc707ff40a6', '01a2caab-a188-72f8-bd18-a6e50fe5ea97', 2, 1, 25, '2026-12-31 05:56:15.37+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('39e4f5d7-364d-8e28-b7c3-eb230351c613', '01a2caab-a1a1-717a-9e83-e1f301957160', 1, 1, 14, '2026-12-31 05:56:15.395+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ed61caba-f899-8a2f-b1e5-e7984720e639', '01a2caab-a1a1-717a-9e83-e1f301957160', 3, 1, 14, '2026-12-31 05:56:15.4+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2393768b-420b-858b-9d04-f297ba9ac8bf', '01a2caab-a1a1-717a-9e83-e1f301957160', 4, 1, 14, '2026-12-31 05:56:15.414+00', 'revoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('28cbe055-fcbd-84b2-916a-115501b13e23', '01a2caab-a1bc-7066-8e15-2bdcae3e4023', 1, 1, 9, '2026-12-31 05:56:15.423+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8122690e-0cb0-832e-b7bd-a909bcfd442c', '01a2caab-a1bc-7066-8e15-2bdcae3e4023', 3, 1, 9, '2026-12-31 05:56:15.429+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1363189e-a3e9-8bb7-bb77-ca223098c359', '01a2caab-a20e-7377-bdc7-f6c77b3197a9', 1, 1, 5, '2026-12-31 05:56:15.504+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7f18dc6a-3eb6-8ade-a874-56fd8e97239f', '01a2caab-a1d3-7862-9d8e-debed15125d1', 1, 1, 21, '2026-12-31 05:56:15.445+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('133ec86d-f43f-8ec7-8fd5-118c2ed21b7a', '01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 1, 1, 14, '2026-12-31 05:56:15.47+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e9663444-9780-80e7-b668-b49602daf077', '01a2caab-a1d3-7862-9d8e-debed15125d1', 3, 1, 21, '2026-12-31 05:56:15.449+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.472793+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('895ffa88-76fa-8b7a-af4d-30111e315cd2', '01a2caab-a18e-774e-8e59-6f3a91153b61', 2, 1, 21, '2026-12-31 05:56:15.387+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.486297+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43f99b24-7777-8be2-a9de-9a5d0eed8415', '01a2caab-a18e-774e-8e59-6f3a91153b61', 2, 1, 21, '2026-12-31 05:56:15.387+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.465Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.486297+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f970e791-1d1e-431e-b07e-f7ef51b7f906', '00000000-473b-4368-9a86-dfdeaca64f13', 1, 2, 23, '2026-12-31 05:56:16.429449+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'noticed:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:16.429Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:16.428734+00', NULL, '2026-12-31 05:56:16.429449+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('24788c09-4b3f-4b30-b537-b2993d948953', '00000000-473b-4368-9a86-dfdeaca64f13', 1, 2, 23, '2026-12-31 05:56:16.429449+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'noticed:2', 'pending', 0, 0, '2026-12-31 06:01:58.706753+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:47897: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('05b67266-329b-8309-aa43-17e20caca7a0', '01a2caab-a20e-7377-bdc7-f6c77b3197a9', 3, 1, 5, '2026-12-31 05:56:15.511+00', 'decided', 'user:held@example.com', 'in-app', 'user:held@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7d3874ca-afa5-8e03-b057-33824f311b1c', '01a2caab-a21b-75ca-8edc-fef450d7db1c', 1, 1, 22, '2026-12-31 05:56:15.517+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b48a088c-e569-8c8d-90c6-007018a310fe', '01a2caab-a225-7b69-ba92-d56c7e95bf50', 1, 1, 16, '2026-12-31 05:56:15.527+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d6144244-8460-8d5f-88cc-51661bc5e7bf', '01a2caab-a225-7b69-ba92-d56c7e95bf50', 2, 1, 16, '2026-12-31 05:56:15.532+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9f031c37-34b1-8366-9f7d-ab285e85f1f7', '01a2caab-a225-7b69-ba92-d56c7e95bf50', 3, 1, 16, '2026-12-31 05:56:15.532+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('77bd0138-e1f1-8af9-b956-bf69aae25441', '01a2caab-a225-7b69-ba92-d56c7e95bf50', 3, 1, 16, '2026-12-31 05:56:15.532+00', 'stageOpened', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('730dce89-93af-8b37-9c65-36ba9ae73e65', '01a2caab-a235-74c3-8348-deb9a0a51526', 1, 1, 14, '2026-12-31 05:56:15.543+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a1842204-4948-8e2d-b965-2947dd756b80', '01a2caab-a235-74c3-8348-deb9a0a51526', 2, 1, 14, '2026-12-31 05:56:15.547+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('de261591-2ab9-80d5-b6f8-a7b44357153d', '01a2caab-a235-74c3-8348-deb9a0a51526', 3, 1, 14, '2026-12-31 05:56:15.547+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d5c08015-3563-4a69-8735-ef635165f1c0', '00000000-75ac-4a21-82aa-003058089162', 1, 2, 18, '2026-12-31 05:56:16.436397+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'noticed:3', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:16.436Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:16.436083+00', NULL, '2026-12-31 05:56:16.436397+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0073efa8-9330-4833-9690-4c3dc564b694', '00000000-75ac-4a21-82aa-003058089162', 1, 2, 18, '2026-12-31 05:56:16.436397+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'noticed:3', 'pending', 0, 0, '2026-12-31 06:01:39.614074+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:47897: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ec0a13b2-e23e-8610-b7e7-1e2075200938', '01a2caab-a235-74c3-8348-deb9a0a51526', 3, 1, 14, '2026-12-31 05:56:15.547+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', '2026-12-31 05:56:21.691984+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2bb56c78-8cdf-8767-8840-be157f3cc8a1', '01a2caab-a220-7889-a594-f45f1db843c7', 1, 1, 11, '2026-12-31 05:56:15.522+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', '2026-12-31 05:56:21.728918+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8a7f0b59-3036-896b-9926-8a29070fbfb1', '01a2caab-a230-7ee2-879e-9d39c9fe8583', 1, 1, 9, '2026-12-31 05:56:15.538+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:15.603Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:15.607376+00', '2026-12-31 05:56:21.72895+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b14cc57c-ab03-8e75-b441-1e3d97e2f653', '01a2caac-02c9-76d4-98cc-79c9bd6f6372', 3, 1, 18, '2026-12-31 05:56:40.713+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:40.784Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:40.819036+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c506f40f-379f-812b-acdf-91ef3ccace5a', '01a2caac-040e-7bb9-a812-2580cb442afb', 1, 1, 23, '2026-12-31 05:56:40.638+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ceb10d77-c951-84be-9aa8-5b73e3915faf', '01a2caac-040e-7bb9-a812-2580cb442afb', 3, 1, 23, '2026-12-31 05:56:40.722+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:40.784Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:40.819036+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cf465b00-c2d4-8024-a558-024d600b6a27', '01a2caac-0455-7319-92af-78a39a318bab', 1, 1, 25, '2026-12-31 05:56:40.692+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:40.784Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:40.819036+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('37c0c495-c598-8b3a-b5f8-ab6a5ad60ca5', '01a2caac-02c9-76d4-98cc-79c9bd6f6372', 1, 1, 18, '2026-12-31 05:56:40.411+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-31T05:56:40.462Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-31 05:56:40.58206+00', NULL, '2026-12-31 05:56:40.819036+00', NULL, 0, 0, NULL);


--
-- Data for Name: approval_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_requests VALUES ('01a2caab-9149-7670-9a8b-5119eb15ecf7', 'user:ann@example.com', 3, false, '2026-12-31 05:56:11.209+00', 'deploy', NULL, NULL, '{"team": "payments", "größe": "10 µm"}', 'Waits 1', '{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'd309b6e80fed396f78503a82d676bc9eed87723f566e57404d91722575cb333e', 0, 0, 'pending', '2026-12-31 05:56:11.209+00', '2035-12-29 05:56:11.209+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3a176dbf-82a4-4e21-9368-7ec7d24a1c6f","at":"2026-12-31T05:56:11.209Z"}],"createdAt":"2026-12-31T05:56:11.209Z","updatedAt":"2026-12-31T05:56:11.209Z","headHash":"d309b6e80fed396f78503a82d676bc9eed87723f566e57404d91722575cb333e","deadline":"2035-12-29T05:56:11.209Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-919b-762d-900c-7b880b84b08e', 'service:ci', 0, false, '2026-12-31 05:56:11.291+00', 'deploy', NULL, NULL, NULL, 'Waits for ever 1', '{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'f77fae0208ef0fb5bcc2bef630a60d4efdfbf1c35d55e3dc265dd600a5a3aa28', 0, 0, 'pending', '2026-12-31 05:56:11.291+00', NULL, NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dcc3e9f1-3a57-4008-a606-b3bb9b87836e","at":"2026-12-31T05:56:11.291Z"}],"createdAt":"2026-12-31T05:56:11.291Z","updatedAt":"2026-12-31T05:56:11.291Z","headHash":"f77fae0208ef0fb5bcc2bef630a60d4efdfbf1c35d55e3dc265dd600a5a3aa28","deadline":null,"decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-91ac-76b5-9721-eeb6ad234cbf', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.362+00', 'deploy', NULL, NULL, NULL, 'Anybody 1', '{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '040a607ed3e573423b1929642a91a86125913c9cc4d9c303ed8064363172019f', 0, 0, 'pending', '2026-12-31 05:56:11.362+00', '2035-12-29 05:56:11.362+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"04a6de4a-3652-4cc8-addd-8a601d07e38d","at":"2026-12-31T05:56:11.362Z"}],"createdAt":"2026-12-31T05:56:11.362Z","updatedAt":"2026-12-31T05:56:11.362Z","headHash":"040a607ed3e573423b1929642a91a86125913c9cc4d9c303ed8064363172019f","deadline":"2035-12-29T05:56:11.362Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.378+00', 'deploy', NULL, NULL, NULL, 'Anybody has approved 1', '{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'af73fe813f7c784fbfdf287ae2f7b9596698a07c81cd606b9812ca3d97ff7f6c', 0, 0, 'approved', '2026-12-31 05:56:11.386+00', NULL, '2026-12-31 05:56:11.386+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[],"channel":"api","at":"2026-12-31T05:56:11.386Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c015ac2f-1a55-46b0-b2dd-1072dc9e8993","at":"2026-12-31T05:56:11.378Z"},{"id":"b8e8bf90-0396-4344-a71a-951171c2cabe","at":"2026-12-31T05:56:11.386Z"}],"createdAt":"2026-12-31T05:56:11.378Z","updatedAt":"2026-12-31T05:56:11.386Z","headHash":"af73fe813f7c784fbfdf287ae2f7b9596698a07c81cd606b9812ca3d97ff7f6c","deadline":"2035-12-29T05:56:11.378Z","decision":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:11.386Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:11.467+00', 'deploy', NULL, NULL, NULL, 'Approved with inputs 1', '{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"After the decision","channel":"api","at":"2026-12-31T05:56:11.609Z"}]', 5, '7e2c1a77383bed23cc90ee194ad48df23ab3f67cc9f647d683e942c21ff6632d', 0, 0, 'approved', '2026-12-31 05:56:11.609+00', NULL, '2026-12-31 05:56:11.551+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.480Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.551Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5de123e9-25b7-48d3-a97e-bf51cfd9f01c","at":"2026-12-31T05:56:11.467Z"},{"id":"081fc735-ae24-4a41-8b13-6a41f738d925","at":"2026-12-31T05:56:11.480Z"},{"id":"8ff5127a-6f81-46f9-b4f3-78a0c8e3d3a3","at":"2026-12-31T05:56:11.551Z"},{"id":"6a27a47a-a94b-4a52-b3f2-373c214958be","at":"2026-12-31T05:56:11.609Z"}],"createdAt":"2026-12-31T05:56:11.467Z","updatedAt":"2026-12-31T05:56:11.609Z","headHash":"7e2c1a77383bed23cc90ee194ad48df23ab3f67cc9f647d683e942c21ff6632d","deadline":"2035-12-29T05:56:11.467Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"at":"2026-12-31T05:56:11.551Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.65+00', 'deploy', NULL, NULL, NULL, 'Rejected 1', '{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '7a00f09fe7cf1a99352c0946b4a17210ae8dd0a4d48329b42a81462ae3345da0', 0, 0, 'rejected', '2026-12-31 05:56:11.677+00', NULL, '2026-12-31 05:56:11.677+00', 'rejected', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.677Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c21002ac-d64f-43ee-800d-be0e66e69e6e","at":"2026-12-31T05:56:11.650Z"},{"id":"77f9f1c4-6df5-47f5-8ad6-81fc3478738f","at":"2026-12-31T05:56:11.677Z"}],"createdAt":"2026-12-31T05:56:11.650Z","updatedAt":"2026-12-31T05:56:11.677Z","headHash":"7a00f09fe7cf1a99352c0946b4a17210ae8dd0a4d48329b42a81462ae3345da0","deadline":"2035-12-29T05:56:11.650Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null,"at":"2026-12-31T05:56:11.677Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.689+00', 'deploy', NULL, NULL, NULL, 'One of two rejections 1', '{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '3ce8238bd29bf9fccb7c5d808a1c2e2f7b1a861192b089a7b9b3aee1bf353197', 0, 0, 'approved', '2026-12-31 05:56:11.733+00', NULL, '2026-12-31 05:56:11.733+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.721Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.733Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2d4cee9b-b21c-41b3-a2db-9453b7f4884b","at":"2026-12-31T05:56:11.689Z"},{"id":"4b322d7a-0bcd-47be-80a6-9f058967952f","at":"2026-12-31T05:56:11.721Z"},{"id":"c26014bc-16d6-4acc-9e4f-2a13254571bb","at":"2026-12-31T05:56:11.733Z"}],"createdAt":"2026-12-31T05:56:11.689Z","updatedAt":"2026-12-31T05:56:11.733Z","headHash":"3ce8238bd29bf9fccb7c5d808a1c2e2f7b1a861192b089a7b9b3aee1bf353197","deadline":"2035-12-29T05:56:11.689Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:11.733Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.746+00', 'deploy', NULL, NULL, NULL, 'Vote taken back 1', '{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '9697378e03cc004050cf96988c7b42219adcecf34d817707e86868183acc90c2', 0, 0, 'pending', '2026-12-31 05:56:11.784+00', '2035-12-29 05:56:11.746+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"05969896-297c-40c5-a3c6-e1b97731556f","at":"2026-12-31T05:56:11.746Z"},{"id":"1d093c1c-add8-4591-a939-45dec71c110d","at":"2026-12-31T05:56:11.754Z"},{"id":"3b648851-c032-4245-be58-62414edc7934","at":"2026-12-31T05:56:11.784Z"}],"createdAt":"2026-12-31T05:56:11.746Z","updatedAt":"2026-12-31T05:56:11.784Z","headHash":"9697378e03cc004050cf96988c7b42219adcecf34d817707e86868183acc90c2","deadline":"2035-12-29T05:56:11.746Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.796+00', 'deploy', NULL, NULL, NULL, 'Voted again 1', '{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c93d99ecbb38af1a8e8fa4180f46813c2dfc7f6abbc45e51231b37a0425f99c5', 0, 0, 'pending', '2026-12-31 05:56:11.813+00', '2035-12-29 05:56:11.796+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.813Z"}],"withdrawn":[],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"35906345-ef1e-4c38-842a-6736bb71349d","at":"2026-12-31T05:56:11.796Z"},{"id":"13ebfe3a-1b7e-485d-bcae-a0b15a9f3b90","at":"2026-12-31T05:56:11.803Z"},{"id":"987e6a85-d3ba-4f4b-a80d-66583605ef54","at":"2026-12-31T05:56:11.809Z"},{"id":"f15e5a8c-b43e-4a66-b99e-9be0a6a8e8ce","at":"2026-12-31T05:56:11.813Z"}],"createdAt":"2026-12-31T05:56:11.796Z","updatedAt":"2026-12-31T05:56:11.813Z","headHash":"c93d99ecbb38af1a8e8fa4180f46813c2dfc7f6abbc45e51231b37a0425f99c5","deadline":"2035-12-29T05:56:11.796Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.831+00', 'deploy', NULL, NULL, NULL, 'Delegated 1', '{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '403f5b893107a1a97b7f84100815074484c8bf219d7a9266b3294d4430fc5aff', 0, 0, 'pending', '2026-12-31 05:56:11.852+00', '2035-12-29 05:56:11.831+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-31T05:56:11.852Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"19f0fcbb-aeeb-4cc6-80b2-2fec18c6df92","at":"2026-12-31T05:56:11.831Z"},{"id":"d269ae2c-1701-4864-a4f0-bd8287564e41","at":"2026-12-31T05:56:11.852Z"}],"createdAt":"2026-12-31T05:56:11.831Z","updatedAt":"2026-12-31T05:56:11.852Z","headHash":"403f5b893107a1a97b7f84100815074484c8bf219d7a9266b3294d4430fc5aff","deadline":"2035-12-29T05:56:11.831Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', 'service:ci', 1, false, '2026-12-31 05:56:13.326+00', 'deploy', NULL, NULL, NULL, 'Failed 1', '{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'f4afd1c5eac2914d66df4d346b9524e7089984a11b86ce656cd87eca718f549e', 0, 0, 'approved', '2026-12-31 05:56:13.337+00', NULL, '2026-12-31 05:56:13.33+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.330Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"112d82ed-c1a8-4440-845a-9a524febe512","at":"2026-12-31T05:56:13.326Z"},{"id":"5ef7fa98-3846-4c6b-95ab-e572abc1a7bb","at":"2026-12-31T05:56:13.330Z"},{"id":"e2ee88e1-82dd-48f9-9d3a-97481ed6c401","at":"2026-12-31T05:56:13.337Z"}],"createdAt":"2026-12-31T05:56:13.326Z","updatedAt":"2026-12-31T05:56:13.337Z","headHash":"f4afd1c5eac2914d66df4d346b9524e7089984a11b86ce656cd87eca718f549e","deadline":"2035-12-29T05:56:13.326Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.330Z"},"erased":false,"result":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null,"at":"2026-12-31T05:56:13.337Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.898+00', 'deploy', NULL, NULL, NULL, 'Delegate has voted 1', '{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '172503c978a96bc23a9a10f0a541b2cad03c23e74dc8e92a828367d58d7ffebc', 0, 0, 'pending', '2026-12-31 05:56:11.923+00', '2035-12-29 05:56:11.898+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-31T05:56:11.923Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-31T05:56:11.909Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"50af2301-ce07-4a62-9f87-e742d435f730","at":"2026-12-31T05:56:11.898Z"},{"id":"30374d3e-629f-4299-9ecf-448e1fa2efbd","at":"2026-12-31T05:56:11.909Z"},{"id":"a9daafec-04b7-4b60-81aa-bfad09f7e1d4","at":"2026-12-31T05:56:11.923Z"}],"createdAt":"2026-12-31T05:56:11.898Z","updatedAt":"2026-12-31T05:56:11.923Z","headHash":"172503c978a96bc23a9a10f0a541b2cad03c23e74dc8e92a828367d58d7ffebc","deadline":"2035-12-29T05:56:11.898Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.934+00', 'deploy', NULL, NULL, NULL, 'Delegation ended 1', '{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '2b4ade8fd08f3c9cb2c46ab4232fae67214c82529f5741006f734c886cd3b06c', 0, 0, 'pending', '2026-12-31 05:56:11.973+00', '2035-12-29 05:56:11.934+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:11.973Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":[],"at":"2026-12-31T05:56:11.940Z","revokedAt":"2026-12-31T05:56:11.950Z"}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"59ef9863-ef3c-4343-b0e1-7a2002afabae","at":"2026-12-31T05:56:11.934Z"},{"id":"f0ca874e-9343-438c-99b1-fdcdee3250b9","at":"2026-12-31T05:56:11.940Z"},{"id":"1093675e-d8ad-44a3-a30f-9daf8d323032","at":"2026-12-31T05:56:11.950Z"},{"id":"1059d2a0-9ed4-424c-8f47-695a52a88f88","at":"2026-12-31T05:56:11.973Z"}],"createdAt":"2026-12-31T05:56:11.934Z","updatedAt":"2026-12-31T05:56:11.973Z","headHash":"2b4ade8fd08f3c9cb2c46ab4232fae67214c82529f5741006f734c886cd3b06c","deadline":"2035-12-29T05:56:11.934Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', 'user:ann@example.com', 1, false, '2026-12-31 05:56:11.979+00', 'deploy', NULL, NULL, NULL, 'Delegated twice 1', '{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '68b1b5cef3dffc36aef305e950fcde286c0d37c229451ba3b41f8063c37296f2', 0, 0, 'pending', '2026-12-31 05:56:11.996+00', '2035-12-29 05:56:11.979+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-31T05:56:11.996Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"at":"2026-12-31T05:56:11.984Z","revokedAt":null},{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"at":"2026-12-31T05:56:11.991Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"31ba3f78-a6a0-4b5a-8497-3016d5270b11","at":"2026-12-31T05:56:11.979Z"},{"id":"5626b6ee-857d-4dd6-9e1b-1e3c3acb44cf","at":"2026-12-31T05:56:11.984Z"},{"id":"d0b2c6c2-0662-49b0-832c-bc92f2ae0e32","at":"2026-12-31T05:56:11.991Z"},{"id":"37e6845a-fbc7-4ba8-801c-7a22050d0569","at":"2026-12-31T05:56:11.996Z"}],"createdAt":"2026-12-31T05:56:11.979Z","updatedAt":"2026-12-31T05:56:11.996Z","headHash":"68b1b5cef3dffc36aef305e950fcde286c0d37c229451ba3b41f8063c37296f2","deadline":"2035-12-29T05:56:11.979Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.005+00', 'deploy', NULL, NULL, NULL, 'Discussed 1', '{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Please look","channel":"api","at":"2026-12-31T05:56:12.011Z"},{"by":"user:bob@example.com","text":"Why now?\nSecond line","channel":"api","at":"2026-12-31T05:56:12.016Z"},{"by":"user:ann@example.com","text":"Because ‘of’ it","channel":"api","at":"2026-12-31T05:56:12.025Z"}]', 4, '6212cc0178e014b727c719ca235e7ef7a0f3fd210ae49a734e4214f45f5367a7', 0, 0, 'pending', '2026-12-31 05:56:12.025+00', '2035-12-29 05:56:12.005+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8a07919a-e17c-4051-b8ea-e73d1c028ab9","at":"2026-12-31T05:56:12.005Z"},{"id":"0bf1c8d2-386e-454a-9447-a8c39d144504","at":"2026-12-31T05:56:12.011Z"},{"id":"63dce1f0-b2c5-4e9c-94fe-3e1388361ef7","at":"2026-12-31T05:56:12.016Z"},{"id":"378927a8-28d6-457d-a6cd-62972707e757","at":"2026-12-31T05:56:12.025Z"}],"createdAt":"2026-12-31T05:56:12.005Z","updatedAt":"2026-12-31T05:56:12.025Z","headHash":"6212cc0178e014b727c719ca235e7ef7a0f3fd210ae49a734e4214f45f5367a7","deadline":"2035-12-29T05:56:12.005Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:12.038+00', 'deploy', NULL, NULL, NULL, 'Second stage is open 1', '{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '3a524a24bd6842acfdf85f17bbd454a217856658a8c72c3ca5eeaade56dac55e', 1, 0, 'pending', '2026-12-31 05:56:12.054+00', '2035-12-29 05:56:12.038+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.054Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9ad33151-f110-4d65-ad06-1d46ca56822c","at":"2026-12-31T05:56:12.038Z"},{"id":"db9d9781-ddaf-4206-98f4-f4255c65223b","at":"2026-12-31T05:56:12.054Z"}],"createdAt":"2026-12-31T05:56:12.038Z","updatedAt":"2026-12-31T05:56:12.054Z","headHash":"3a524a24bd6842acfdf85f17bbd454a217856658a8c72c3ca5eeaade56dac55e","deadline":"2035-12-29T05:56:12.038Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:12.071+00', 'deploy', NULL, NULL, NULL, 'Both stages approved 1', '{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 6, '1edff42f13c9c08590cb8830bccc2c885c387b8749205ec2b7cbae5269ac59ce', 1, 0, 'approved', '2026-12-31 05:56:12.117+00', NULL, '2026-12-31 05:56:12.117+00', 'approved', 'votes', '{"version":6,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.089Z"},{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.095Z"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.117Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"491a500c-1230-474b-a88a-9c5fc746aaf6","at":"2026-12-31T05:56:12.071Z"},{"id":"9d218830-893c-4080-913f-fa4e99045034","at":"2026-12-31T05:56:12.089Z"},{"id":"f5027958-6382-490c-abe8-657afe1ca5da","at":"2026-12-31T05:56:12.095Z"},{"id":"b51fe12d-83f2-4e96-9e64-ceca5064d06f","at":"2026-12-31T05:56:12.117Z"}],"createdAt":"2026-12-31T05:56:12.071Z","updatedAt":"2026-12-31T05:56:12.117Z","headHash":"1edff42f13c9c08590cb8830bccc2c885c387b8749205ec2b7cbae5269ac59ce","deadline":"2035-12-29T05:56:12.071Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.117Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.161+00', 'deploy', NULL, NULL, NULL, 'Reminded, escalated, timed out 1', '{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'e5ccad85bb48fb8382071ec4e7d364576dda2e323089c93130301f2a6b39f724', 0, 1, 'rejected', '2026-12-31 05:56:13.366+00', NULL, '2026-12-31 05:56:13.366+00', 'rejected', 'timeout', '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":1,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"0fadc132-75c3-4c58-9edc-319cbaf51d99","at":"2026-12-31T05:56:12.161Z"}],"createdAt":"2026-12-31T05:56:12.161Z","updatedAt":"2026-12-31T05:56:13.366Z","headHash":"e5ccad85bb48fb8382071ec4e7d364576dda2e323089c93130301f2a6b39f724","deadline":"2026-12-31T05:56:13.361Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.366Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-94e4-710c-998a-5eb86d56716c', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.132+00', 'deploy', NULL, NULL, NULL, 'Timed out 1', '{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '6600b51d398d5895c0e1545074bff4eebd11a33e430077ca69c5740bf81d8c5c', 0, 0, 'rejected', '2026-12-31 05:56:12.689+00', NULL, '2026-12-31 05:56:12.689+00', 'rejected', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"09cb4f61-76be-4267-9335-12bd65cda6af","at":"2026-12-31T05:56:12.132Z"}],"createdAt":"2026-12-31T05:56:12.132Z","updatedAt":"2026-12-31T05:56:12.689Z","headHash":"6600b51d398d5895c0e1545074bff4eebd11a33e430077ca69c5740bf81d8c5c","deadline":"2026-12-31T05:56:12.532Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.689Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-94ed-709d-b81e-92a752740781', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.141+00', 'deploy', NULL, NULL, NULL, 'Approved by timeout 1', '{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'd1e41386d9d1621ed0b9d93e0e10abe968debad9d670b74b8a755376ffc83aaf', 0, 0, 'approved', '2026-12-31 05:56:12.762+00', NULL, '2026-12-31 05:56:12.762+00', 'approved', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"48d63b3b-107a-4353-a912-77a6a1cecf4c","at":"2026-12-31T05:56:12.141Z"}],"createdAt":"2026-12-31T05:56:12.141Z","updatedAt":"2026-12-31T05:56:12.762Z","headHash":"d1e41386d9d1621ed0b9d93e0e10abe968debad9d670b74b8a755376ffc83aaf","deadline":"2026-12-31T05:56:12.541Z","decision":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.762Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.194+00', 'deploy', NULL, NULL, NULL, 'Rejected and out of reach 1', '{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'a1d3ed07e3bf7abe6872c2ecbc00b4649a226bdc7cbdae431b26428ee6452482', 0, 0, 'rejected', '2026-12-31 05:56:12.198+00', NULL, '2026-12-31 05:56:12.198+00', 'rejected', 'unreachable', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.198Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dd9e1268-ed05-418b-9963-e9cd60854ff3","at":"2026-12-31T05:56:12.194Z"},{"id":"d0d11794-db30-490e-b2b0-ab3ff18bd8d4","at":"2026-12-31T05:56:12.198Z"}],"createdAt":"2026-12-31T05:56:12.194Z","updatedAt":"2026-12-31T05:56:12.198Z","headHash":"a1d3ed07e3bf7abe6872c2ecbc00b4649a226bdc7cbdae431b26428ee6452482","deadline":"2035-12-29T05:56:12.194Z","decision":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.198Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.188+00', 'deploy', NULL, NULL, NULL, 'Escalated by time 1', '{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '3734db09eb70503950da9bca80f2c495cc5128e46db3891ea9dab3f67b8fdaf2', 0, 1, 'pending', '2026-12-31 05:56:12.696+00', '2035-12-29 05:56:12.188+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"00398061-5abd-450f-b813-a298ec570123","at":"2026-12-31T05:56:12.188Z"}],"createdAt":"2026-12-31T05:56:12.188Z","updatedAt":"2026-12-31T05:56:12.696Z","headHash":"3734db09eb70503950da9bca80f2c495cc5128e46db3891ea9dab3f67b8fdaf2","deadline":"2035-12-29T05:56:12.188Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.203+00', 'deploy', NULL, NULL, NULL, 'Escalated because out of reach 1', '{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '20223cd6728cd7fb52f3a84bbb366e84b5d1e20e06b5fa6e66aac985b7c6eafe', 0, 1, 'pending', '2026-12-31 05:56:12.214+00', '2035-12-29 05:56:12.203+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.214Z"}],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fd0203b7-37b2-40e0-b248-ac9109ed76f4","at":"2026-12-31T05:56:12.203Z"},{"id":"9b464220-d414-4354-bc6b-bc895c53dfb5","at":"2026-12-31T05:56:12.214Z"}],"createdAt":"2026-12-31T05:56:12.203Z","updatedAt":"2026-12-31T05:56:12.214Z","headHash":"20223cd6728cd7fb52f3a84bbb366e84b5d1e20e06b5fa6e66aac985b7c6eafe","deadline":"2035-12-29T05:56:12.203Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9552-7812-ba1f-1f492956ad89', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.242+00', 'deploy', NULL, NULL, NULL, 'Withdrawn 1', '{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '6489bfda1851ee57d75877ff83bedac5069e7593ee0242ad959c309138ada01a', 0, 0, 'cancelled', '2026-12-31 05:56:12.251+00', NULL, '2026-12-31 05:56:12.251+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3ffa3b3c-9d9a-4ca1-83d5-11370fb357ce","at":"2026-12-31T05:56:12.242Z"},{"id":"434fe8e5-e7da-4c18-bed2-cc6de2ad6d61","at":"2026-12-31T05:56:12.251Z"}],"createdAt":"2026-12-31T05:56:12.242Z","updatedAt":"2026-12-31T05:56:12.251Z","headHash":"6489bfda1851ee57d75877ff83bedac5069e7593ee0242ad959c309138ada01a","deadline":"2035-12-29T05:56:12.242Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null,"at":"2026-12-31T05:56:12.251Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9566-78b8-ad9f-91518733580a', 'service:ci', 1, false, '2026-12-31 05:56:12.262+00', 'deploy', NULL, NULL, NULL, 'Stopped by an operator 1', '{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'f96274a8fa7bd207b423301a82b9ef27a5471a93b6ebdf422a9ea88d20281111', 0, 0, 'cancelled', '2026-12-31 05:56:12.27+00', NULL, '2026-12-31 05:56:12.27+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8bc44ac2-a889-4cf3-a2d2-e4d05e6674c3","at":"2026-12-31T05:56:12.262Z"},{"id":"4c2218f2-3784-4b09-b24c-ddbbbb700fa2","at":"2026-12-31T05:56:12.270Z"}],"createdAt":"2026-12-31T05:56:12.262Z","updatedAt":"2026-12-31T05:56:12.270Z","headHash":"f96274a8fa7bd207b423301a82b9ef27a5471a93b6ebdf422a9ea88d20281111","deadline":"2035-12-29T05:56:12.262Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null,"at":"2026-12-31T05:56:12.270Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-957c-7f53-8c13-c9b0a95086f5', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.284+00', 'deploy', NULL, NULL, NULL, 'Overridden 1', '{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4cc9a7cde286b07af8078626c46143aa585bd842150da3d347856ace276b8957', 0, 0, 'approved', '2026-12-31 05:56:12.307+00', NULL, '2026-12-31 05:56:12.307+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1c0af5ab-1596-4e8f-98f1-2ba4a9290425","at":"2026-12-31T05:56:12.284Z"},{"id":"66406851-e6e9-4f1b-b15a-2739f1c34522","at":"2026-12-31T05:56:12.307Z"}],"createdAt":"2026-12-31T05:56:12.284Z","updatedAt":"2026-12-31T05:56:12.307Z","headHash":"4cc9a7cde286b07af8078626c46143aa585bd842150da3d347856ace276b8957","deadline":"2035-12-29T05:56:12.284Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"at":"2026-12-31T05:56:12.307Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-95a8-7181-a791-bafd601ec0dc', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.328+00', 'deploy', NULL, NULL, NULL, 'Overridden, no 1', '{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '92b1903c301e6d91abf87281421d02335d5ab089be132d8a850de0276e3cc24a', 0, 0, 'rejected', '2026-12-31 05:56:12.345+00', NULL, '2026-12-31 05:56:12.345+00', 'rejected', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"928bfefa-e89c-439e-8ae9-7f173c944c53","at":"2026-12-31T05:56:12.328Z"},{"id":"5fa0616a-ebeb-41d2-8614-39ce81a4813b","at":"2026-12-31T05:56:12.345Z"}],"createdAt":"2026-12-31T05:56:12.328Z","updatedAt":"2026-12-31T05:56:12.345Z","headHash":"92b1903c301e6d91abf87281421d02335d5ab089be132d8a850de0276e3cc24a","deadline":"2035-12-29T05:56:12.328Z","decision":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"at":"2026-12-31T05:56:12.345Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.387+00', 'deploy', NULL, NULL, NULL, 'Approved by condition 1', '{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'e990236229edf180c04b2671ef0a4fd01014b52a2d1b4e1922700668c7c4290c', 0, 0, 'approved', '2026-12-31 05:56:12.387+00', NULL, '2026-12-31 05:56:12.387+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6c391038-46f5-4e4b-8f69-9b66ab73ff8a","at":"2026-12-31T05:56:12.387Z"}],"createdAt":"2026-12-31T05:56:12.387Z","updatedAt":"2026-12-31T05:56:12.387Z","headHash":"e990236229edf180c04b2671ef0a4fd01014b52a2d1b4e1922700668c7c4290c","deadline":"2035-12-29T05:56:12.387Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.387Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.398+00', 'deploy', NULL, NULL, NULL, 'Condition does not hold 1', '{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '656fc8afc191862634b446c334d266399070ce26e66c50cfe4b9d448829624d0', 0, 0, 'pending', '2026-12-31 05:56:12.398+00', '2035-12-29 05:56:12.398+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"30b68a38-cd14-4a0c-9aa4-b008ce7649ed","at":"2026-12-31T05:56:12.398Z"}],"createdAt":"2026-12-31T05:56:12.398Z","updatedAt":"2026-12-31T05:56:12.398Z","headHash":"656fc8afc191862634b446c334d266399070ce26e66c50cfe4b9d448829624d0","deadline":"2035-12-29T05:56:12.398Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', 'user:ann@example.com', 1, true, '2026-12-31 05:56:12.41+00', 'deploy', NULL, NULL, NULL, 'Own request 1', '{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'b818e2bc4519d15872341011669fd3af899413401c4dd898142c2c87d6f1b9c1', 0, 0, 'approved', '2026-12-31 05:56:12.42+00', NULL, '2026-12-31 05:56:12.42+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.420Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"221e09a7-08cc-47df-b9c8-be90a86e5bb9","at":"2026-12-31T05:56:12.410Z"},{"id":"d4e215c7-5637-4814-bea4-6895e55badb5","at":"2026-12-31T05:56:12.420Z"}],"createdAt":"2026-12-31T05:56:12.410Z","updatedAt":"2026-12-31T05:56:12.420Z","headHash":"b818e2bc4519d15872341011669fd3af899413401c4dd898142c2c87d6f1b9c1","deadline":"2035-12-29T05:56:12.410Z","decision":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.420Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.429+00', 'deploy', NULL, NULL, NULL, 'Somebody was reminded 1', '{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '2902064b4d3928d8752776c00e18cd9dda1be44eb4688faa396e9a0cccacff15', 0, 0, 'pending', '2026-12-31 05:56:12.438+00', '2035-12-29 05:56:12.429+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"nudges":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":"2026-12-31T05:56:12.438Z","keys":[],"recentCommands":[{"id":"3128625e-f262-4a4f-835d-1c6266551397","at":"2026-12-31T05:56:12.429Z"},{"id":"3950a52f-dbcf-4a1b-b40f-51d8e973dbb8","at":"2026-12-31T05:56:12.438Z"}],"createdAt":"2026-12-31T05:56:12.429Z","updatedAt":"2026-12-31T05:56:12.438Z","headHash":"2902064b4d3928d8752776c00e18cd9dda1be44eb4688faa396e9a0cccacff15","deadline":"2035-12-29T05:56:12.429Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.476+00', 'deploy', NULL, NULL, NULL, 'Told a program 1', '{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"}', NULL, 3, 'd2a70666a1848fe538df46da3fdd3c22e341ba7d1d65606fba6eb8e335f548fc', 0, 0, 'approved', '2026-12-31 05:56:12.481+00', NULL, '2026-12-31 05:56:12.481+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.481Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"cd977b88-b3d4-40cb-8c9e-20a612b2cce0","at":"2026-12-31T05:56:12.476Z"},{"id":"d2573347-0b34-420f-9ba4-506a1bfe531a","at":"2026-12-31T05:56:12.481Z"}],"createdAt":"2026-12-31T05:56:12.476Z","updatedAt":"2026-12-31T05:56:12.481Z","headHash":"d2a70666a1848fe538df46da3fdd3c22e341ba7d1d65606fba6eb8e335f548fc","deadline":"2035-12-29T05:56:12.476Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.481Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.449+00', 'deploy', NULL, NULL, NULL, 'Away 1', '{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'cffd49892a3d971bd59bb478a870d683c2f732101af792a54cfe4513b5caadc9', 0, 0, 'pending', '2026-12-31 05:56:12.449+00', '2035-12-29 05:56:12.449+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"at":"2026-12-31T05:56:12.449Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"55650b8d-fccf-4ab2-b2dd-62bcff2066ac","at":"2026-12-31T05:56:12.449Z"}],"createdAt":"2026-12-31T05:56:12.449Z","updatedAt":"2026-12-31T05:56:12.449Z","headHash":"cffd49892a3d971bd59bb478a870d683c2f732101af792a54cfe4513b5caadc9","deadline":"2035-12-29T05:56:12.449Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9629-758b-82cb-af57224afb51', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:12.457+00', 'deploy', NULL, NULL, NULL, 'Long words 1', '{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c7f6a1686d0c7076b87c322a9f2aa92705eae43e396e7917da616890aa8a7e2f', 0, 0, 'approved', '2026-12-31 05:56:12.47+00', NULL, '2026-12-31 05:56:12.47+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.461Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.470Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d61bbbcc-5f1e-436c-b252-d9cff6d7c9e6","at":"2026-12-31T05:56:12.457Z"},{"id":"d4de8f47-1285-417b-990a-a39dedefce5d","at":"2026-12-31T05:56:12.461Z"},{"id":"17edafcc-b71e-499a-a280-39e6f146f588","at":"2026-12-31T05:56:12.470Z"}],"createdAt":"2026-12-31T05:56:12.457Z","updatedAt":"2026-12-31T05:56:12.470Z","headHash":"c7f6a1686d0c7076b87c322a9f2aa92705eae43e396e7917da616890aa8a7e2f","deadline":"2035-12-29T05:56:12.457Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.470Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.486+00', 'deploy', NULL, NULL, NULL, 'Program is gone 1', '{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"}', NULL, 3, '2d85db6d6a27df960920122b3be64e4bdeac5a354f78caae2c7094d236c6a12b', 0, 0, 'approved', '2026-12-31 05:56:12.49+00', NULL, '2026-12-31 05:56:12.49+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.490Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"bd53de68-431d-44cc-8901-c9e6ffdbe9cf","at":"2026-12-31T05:56:12.486Z"},{"id":"efd5a874-ac67-4b95-a978-6b4173cd330b","at":"2026-12-31T05:56:12.490Z"}],"createdAt":"2026-12-31T05:56:12.486Z","updatedAt":"2026-12-31T05:56:12.490Z","headHash":"2d85db6d6a27df960920122b3be64e4bdeac5a354f78caae2c7094d236c6a12b","deadline":"2035-12-29T05:56:12.486Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.490Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.497+00', 'deploy', NULL, NULL, NULL, 'Program has no time 1', '{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"}', NULL, 3, 'e4ae9f9ea653f8f466540c3d4924403528b09312bf4abd02e21fc3192973c85a', 0, 0, 'approved', '2026-12-31 05:56:12.503+00', NULL, '2026-12-31 05:56:12.503+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.503Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1d0688e2-ef60-47c9-9843-3f5b89966eab","at":"2026-12-31T05:56:12.497Z"},{"id":"a95455d0-9aaa-4059-b9f4-7ed34450109b","at":"2026-12-31T05:56:12.503Z"}],"createdAt":"2026-12-31T05:56:12.497Z","updatedAt":"2026-12-31T05:56:12.503Z","headHash":"e4ae9f9ea653f8f466540c3d4924403528b09312bf4abd02e21fc3192973c85a","deadline":"2035-12-29T05:56:12.497Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.503Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.517+00', 'deploy', 'create-1', 'a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf', NULL, 'Repeated 1', '{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Once","channel":"api","at":"2026-12-31T05:56:12.552Z"}]', 3, '154b9334b0cad4ad99c578d0dbde971adf1c5d178124924a5fe15df0bb045bf9', 0, 0, 'pending', '2026-12-31 05:56:12.552+00', '2035-12-29 05:56:12.517+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.540Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"}],"recentCommands":[{"id":"7799b641-4dcb-4e9a-9eda-980fa95304bf","at":"2026-12-31T05:56:12.517Z"},{"id":"3f5ef155-e723-4de7-a325-678428f35c94","at":"2026-12-31T05:56:12.540Z"},{"id":"18d513c6-be59-48ef-b479-ffd4d87f0de3","at":"2026-12-31T05:56:12.552Z"}],"createdAt":"2026-12-31T05:56:12.517Z","updatedAt":"2026-12-31T05:56:12.552Z","headHash":"154b9334b0cad4ad99c578d0dbde971adf1c5d178124924a5fe15df0bb045bf9","deadline":"2035-12-29T05:56:12.517Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', 'user:ann@example.com', 1, false, '2026-12-31 05:56:12.575+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:cf72c30777fee3d88995fa393f946601bd490a165b6dcbcaada1c3f99371d7dd","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, '7ab6ed95a35eacd9f4257f61a2a2662c7b4b2a5342423deb0ef529872c763d2e', 0, 0, 'rejected', '2026-12-31 05:56:12.765+00', NULL, '2026-12-31 05:56:12.588+00', 'rejected', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.588Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"acae9504-35a2-4e0e-adf1-ac437a07692e","at":"2026-12-31T05:56:12.575Z"},{"id":"45b21ccf-8f7a-4fdc-b713-8a14dbaa5d9b","at":"2026-12-31T05:56:12.588Z"},{"id":"9f8c966a-8b4d-48e2-b423-d0be71104018","at":"2026-12-31T05:56:12.765Z"}],"createdAt":"2026-12-31T05:56:12.575Z","updatedAt":"2026-12-31T05:56:12.765Z","headHash":"7ab6ed95a35eacd9f4257f61a2a2662c7b4b2a5342423deb0ef529872c763d2e","deadline":"2035-12-29T05:56:12.575Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.588Z"},"erased":true}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', 'user:agent', 1, false, '2026-12-31 05:56:12.846+00', NULL, NULL, NULL, NULL, 'Allowance is active 1', '{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 5, 'f1a612a6a51c0f950093ed42b11f3e1979b6c1cb65e92b5b28f7da83d8d79f51', 0, 0, 'approved', '2026-12-31 05:56:13.013+00', NULL, '2026-12-31 05:56:12.878+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:12.878Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3387e65d-4314-49af-b1c2-f37161e08305","at":"2026-12-31T05:56:12.846Z"},{"id":"d3ca1732-f75c-4d88-ae81-eeb624e3a522","at":"2026-12-31T05:56:12.878Z"},{"id":"4ae86a69-635d-492e-b25a-98b99ae73e28","at":"2026-12-31T05:56:12.960Z"},{"id":"7aea01d6-185c-40e7-bb7d-de273510b597","at":"2026-12-31T05:56:13.013Z"}],"createdAt":"2026-12-31T05:56:12.846Z","updatedAt":"2026-12-31T05:56:13.013Z","headHash":"f1a612a6a51c0f950093ed42b11f3e1979b6c1cb65e92b5b28f7da83d8d79f51","deadline":"2035-12-29T05:56:12.846Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.878Z"},"erased":false,"allowance":{"call":"623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83","uses":5,"forMs":86400000,"until":"2027-01-01T05:56:12.878Z","used":[{"approval":"01a2caab-97e9-7bd4-9fcf-a7b1a231a010","at":"2026-12-31T05:56:12.960Z"},{"approval":"01a2caab-9849-7a88-b3f7-73e7a348d5dd","at":"2026-12-31T05:56:13.013Z"}]}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-97e9-7bd4-9fcf-a7b1a231a010', 'user:agent', 1, false, '2026-12-31 05:56:12.979+00', NULL, NULL, NULL, NULL, 'Covered 1', '{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'ad1601236c0eff46ab11c7846b9a43fb4694b27f35a70496a2d644ea45f804da', 0, 0, 'approved', '2026-12-31 05:56:12.979+00', NULL, '2026-12-31 05:56:12.979+00', 'approved', 'allowance', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b52d7a80-431e-409f-8538-cfe46b11b9d5","at":"2026-12-31T05:56:12.979Z"}],"createdAt":"2026-12-31T05:56:12.979Z","updatedAt":"2026-12-31T05:56:12.979Z","headHash":"ad1601236c0eff46ab11c7846b9a43fb4694b27f35a70496a2d644ea45f804da","deadline":"2035-12-29T05:56:12.979Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:12.979Z","allowance":"01a2caab-97ae-71c3-a555-6a2056e60dbf"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', 'user:agent', 1, false, '2026-12-31 05:56:13.016+00', NULL, NULL, NULL, NULL, 'Covered and revoked 1', '{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '7d14b0c74e7553c17bfb0b186cbf938e493d20aa92f4a00aeffd26623b68ce09', 0, 0, 'approved', '2026-12-31 05:56:13.034+00', NULL, '2026-12-31 05:56:13.016+00', 'approved', 'allowance', '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9890616a-f3bf-4e8f-8df7-eb4c01938c54","at":"2026-12-31T05:56:13.016Z"},{"id":"e89abaee-863a-4e69-ad6e-cedd64a305f5","at":"2026-12-31T05:56:13.034Z"}],"createdAt":"2026-12-31T05:56:13.016Z","updatedAt":"2026-12-31T05:56:13.034Z","headHash":"7d14b0c74e7553c17bfb0b186cbf938e493d20aa92f4a00aeffd26623b68ce09","deadline":"2035-12-29T05:56:13.016Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.016Z","allowance":"01a2caab-97ae-71c3-a555-6a2056e60dbf"},"erased":false,"revocation":{"by":"user:agent","reason":"Wrong file","at":"2026-12-31T05:56:13.034Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-98ac-7234-80a2-ee6b5a871fd1', 'user:agent', 1, false, '2026-12-31 05:56:13.1+00', NULL, NULL, NULL, NULL, 'Rejected by a rule 1', '{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '93fd2c91604341f8cff101105f4a825e7f2b89e92190528636cd8be1444c2fe0', 0, 0, 'rejected', '2026-12-31 05:56:13.1+00', NULL, '2026-12-31 05:56:13.1+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d9810b92-61f6-4015-9c5a-03ac7890065e","at":"2026-12-31T05:56:13.100Z"}],"createdAt":"2026-12-31T05:56:13.100Z","updatedAt":"2026-12-31T05:56:13.100Z","headHash":"93fd2c91604341f8cff101105f4a825e7f2b89e92190528636cd8be1444c2fe0","deadline":"2035-12-29T05:56:13.100Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null,"at":"2026-12-31T05:56:13.100Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', 'user:agent', 1, false, '2026-12-31 05:56:13.05+00', NULL, NULL, NULL, NULL, 'Allowance ended by a revocation 1', '{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:agent","text":"After the revocation","channel":"api","at":"2026-12-31T05:56:13.092Z"}]', 6, 'eefeb266c200a639c89836791d9a00f8343a682e2e5c32e032450191f59bc017', 0, 0, 'approved', '2026-12-31 05:56:13.092+00', NULL, '2026-12-31 05:56:13.058+00', 'approved', 'votes', '{"version":6,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.058Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4a530ae2-1c16-4d4f-ae57-a0faa2a0a7f7","at":"2026-12-31T05:56:13.050Z"},{"id":"4a773b82-5dd5-4137-8701-6f3b42578e37","at":"2026-12-31T05:56:13.058Z"},{"id":"6a87c3ce-6b35-406a-9cba-2f89a0dddb0d","at":"2026-12-31T05:56:13.076Z"},{"id":"1c6299ed-f2be-4735-8f97-bdfbdc04410c","at":"2026-12-31T05:56:13.092Z"}],"createdAt":"2026-12-31T05:56:13.050Z","updatedAt":"2026-12-31T05:56:13.092Z","headHash":"eefeb266c200a639c89836791d9a00f8343a682e2e5c32e032450191f59bc017","deadline":"2035-12-29T05:56:13.050Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.058Z"},"erased":false,"allowance":{"call":"98bd540312b876713c225bec2bfc834493928289db1945861dde9baa2f404c33","uses":5,"forMs":86400000,"until":"2026-12-31T05:56:13.076Z","used":[],"ended":"revocation"},"revocation":{"by":"user:bob@example.com","reason":"Too broad","at":"2026-12-31T05:56:13.076Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', 'user:agent', 1, false, '2026-12-31 05:56:13.106+00', NULL, NULL, NULL, NULL, 'Needs the conditional stage 1', '{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'a6e068a78e5e5e33e138fe589008bf918c38c0fdc2efd603ba02efe3c0fb5f65', 1, 0, 'pending', '2026-12-31 05:56:13.111+00', '2035-12-29 05:56:13.106+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.111Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ad17aa59-aebc-448d-84af-d5fbf18e2bfc","at":"2026-12-31T05:56:13.106Z"},{"id":"bdfb79dc-4c86-4455-b0c7-9dc7e93494fc","at":"2026-12-31T05:56:13.111Z"}],"createdAt":"2026-12-31T05:56:13.106Z","updatedAt":"2026-12-31T05:56:13.111Z","headHash":"a6e068a78e5e5e33e138fe589008bf918c38c0fdc2efd603ba02efe3c0fb5f65","deadline":"2035-12-29T05:56:13.106Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', 'user:ann@example.com', 1, false, '2026-12-31 05:56:13.126+00', 'deploy', NULL, NULL, NULL, 'Expired 1', '{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '5c0ed054330f0bb12b1e84ce5c8d5b9ba27adc27ea011c76f5d345fb15700e52', 0, 0, 'approved', '2026-12-31 05:56:13.13+00', NULL, '2026-12-31 05:56:13.13+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.130Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"14b60b76-addb-4eb1-8176-8074b6db7af4","at":"2026-12-31T05:56:13.126Z"},{"id":"e72c069e-cb19-4521-b8dd-07b9a2aebaf9","at":"2026-12-31T05:56:13.130Z"}],"createdAt":"2026-12-31T05:56:13.126Z","updatedAt":"2026-12-31T05:56:13.130Z","headHash":"5c0ed054330f0bb12b1e84ce5c8d5b9ba27adc27ea011c76f5d345fb15700e52","deadline":"2035-12-29T05:56:13.126Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.130Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', 'user:ann@example.com', 1, false, '2026-12-31 05:56:13.135+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 5, 'd5e67248b4a8c3c9c0afc634be759576deb0af2f8574635597b74c55d40e2c38', 0, 0, 'approved', '2026-12-31 05:56:13.154+00', NULL, '2026-12-31 05:56:13.139+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.139Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8e8e9042-87ba-44d3-b0b2-12cb5bd17d7a","at":"2026-12-31T05:56:13.135Z"},{"id":"c519749c-758d-4430-b0b3-1fc38d946677","at":"2026-12-31T05:56:13.139Z"},{"id":"3bdf4b09-b004-4504-8de9-8517eb1aa385","at":"2026-12-31T05:56:13.146Z"},{"id":"ef69d75c-04c8-47ce-beda-112e470f38e1","at":"2026-12-31T05:56:13.154Z"}],"createdAt":"2026-12-31T05:56:13.135Z","updatedAt":"2026-12-31T05:56:13.154Z","headHash":"d5e67248b4a8c3c9c0afc634be759576deb0af2f8574635597b74c55d40e2c38","deadline":"2035-12-29T05:56:13.135Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.139Z"},"erased":true,"revocation":{"by":"user:ann@example.com","reason":null,"at":"2026-12-31T05:56:13.146Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', 'user:ann@example.com', 1, false, '2026-12-31 05:56:13.167+00', 'deploy', NULL, NULL, NULL, 'Approved with a local account 1', '{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '45b3e3a596891a75cef35e27e49719315be8a22725bb9426b7daa72896ca11dd', 0, 0, 'approved', '2026-12-31 05:56:13.181+00', NULL, '2026-12-31 05:56:13.181+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"channel":"web","at":"2026-12-31T05:56:13.181Z","person":"01a2caab-769c-773b-b459-6ddf8e105299","invitedBy":"user:oliver"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"da78d536-cc02-4b74-836f-87f863c5641b","at":"2026-12-31T05:56:13.167Z"},{"id":"11c8cefe-f207-49f8-8907-272cf685f4a2","at":"2026-12-31T05:56:13.181Z"}],"createdAt":"2026-12-31T05:56:13.167Z","updatedAt":"2026-12-31T05:56:13.181Z","headHash":"45b3e3a596891a75cef35e27e49719315be8a22725bb9426b7daa72896ca11dd","deadline":"2035-12-29T05:56:13.167Z","decision":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.181Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9936-7707-9f9c-862213645a43', 'service:shop-deploy', 1, false, '2026-12-31 05:56:13.238+00', 'deploy', NULL, NULL, NULL, 'Workload waits 1', '{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'acab8e28db8832060a00e267f33e58162c0a245dbed98c1a850e06968a79cae3', 0, 0, 'pending', '2026-12-31 05:56:13.238+00', '2035-12-29 05:56:13.238+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7273fbd5-94cc-4dff-93c0-4aee53b91d8b","at":"2026-12-31T05:56:13.238Z"}],"createdAt":"2026-12-31T05:56:13.238Z","updatedAt":"2026-12-31T05:56:13.238Z","headHash":"acab8e28db8832060a00e267f33e58162c0a245dbed98c1a850e06968a79cae3","deadline":"2035-12-29T05:56:13.238Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', 'service:shop-deploy', 1, false, '2026-12-31 05:56:13.248+00', 'deploy', 'b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d job-1', 'a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409', NULL, 'Workload succeeded 1', '{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '4e41f823bc4944e789b6abce584cdff3b886abe51651542766fda4d6dfd6ff4e', 0, 0, 'approved', '2026-12-31 05:56:13.317+00', NULL, '2026-12-31 05:56:13.252+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.252Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"}],"recentCommands":[{"id":"2e76671a-db8e-4f7e-9029-c552fa2f6050","at":"2026-12-31T05:56:13.248Z"},{"id":"785cd2d8-8a03-4607-b3f3-934bb83a49cd","at":"2026-12-31T05:56:13.252Z"},{"id":"ddc6efca-3100-43a9-a7bb-a3b6afd3ca16","at":"2026-12-31T05:56:13.317Z"}],"createdAt":"2026-12-31T05:56:13.248Z","updatedAt":"2026-12-31T05:56:13.317Z","headHash":"4e41f823bc4944e789b6abce584cdff3b886abe51651542766fda4d6dfd6ff4e","deadline":"2035-12-29T05:56:13.248Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:13.252Z"},"erased":false,"result":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711","at":"2026-12-31T05:56:13.317Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', 'user:ann@example.com', 1, false, '2026-12-31 05:56:13.347+00', 'deploy', NULL, NULL, NULL, 'One of two has chosen an amount 1', '{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'bf3dfc05bfdbf07ee584ea465f7abc7514593fe5c2b3027c8d394801e55421b9', 0, 0, 'pending', '2026-12-31 05:56:13.351+00', '2035-12-29 05:56:13.347+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:13.351Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3bb92211-0350-48b1-836c-1d5d10f4619f","at":"2026-12-31T05:56:13.347Z"},{"id":"37f4453c-8a5b-4a15-98b7-fa25982b85e1","at":"2026-12-31T05:56:13.351Z"}],"createdAt":"2026-12-31T05:56:13.347Z","updatedAt":"2026-12-31T05:56:13.351Z","headHash":"bf3dfc05bfdbf07ee584ea465f7abc7514593fe5c2b3027c8d394801e55421b9","deadline":"2035-12-29T05:56:13.347Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', 'user:reporter@example.com', 1, false, '2026-12-31 05:56:15.197+00', NULL, NULL, NULL, NULL, 'Manager was looked up 1', '{"title":"Manager was looked up 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '16d57cb1cfe42c5fe89bce3b50b1176e8a2ab346bb8c5e07027a787e0296cc6d', 0, 0, 'pending', '2026-12-31 05:56:15.197+00', '2035-12-29 05:56:15.197+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"requesterPerson":"01a2caab-9a74-7130-8827-8fb2f482bae5","votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"25aa34d3-198c-4380-aa33-3c601fc336c0","at":"2026-12-31T05:56:15.197Z"}],"createdAt":"2026-12-31T05:56:15.197Z","updatedAt":"2026-12-31T05:56:15.197Z","headHash":"16d57cb1cfe42c5fe89bce3b50b1176e8a2ab346bb8c5e07027a787e0296cc6d","deadline":"2035-12-29T05:56:15.197Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', 'service:ci', 1, false, '2026-12-31 05:56:15.235+00', NULL, NULL, NULL, NULL, 'Fallbacks replace both lookups 1', '{"title":"Fallbacks replace both lookups 1","description":null,"context":{"suffix": "unknown"},"contextHash":"sha256:0ed5e7c89feba68cf800be8c2e3a6e27ea6acfb1b089a9871874d19cffc7ebc7","workflowId":null,"jobId":null,"tags":{},"requester":"service:ci","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":null}],"fallback":["user:carol@example.com"]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":null}],"fallback":["group:platform"]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'b1b47e94c6e391cdd144826ada57c40f5a97c8021a44fac99eb3d63fa9f9ea90', 0, 0, 'pending', '2026-12-31 05:56:15.235+00', '2035-12-29 05:56:15.235+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b03a6973-43a4-4852-aab1-d99f43d48f15","at":"2026-12-31T05:56:15.235Z"}],"createdAt":"2026-12-31T05:56:15.235Z","updatedAt":"2026-12-31T05:56:15.235Z","headHash":"b1b47e94c6e391cdd144826ada57c40f5a97c8021a44fac99eb3d63fa9f9ea90","deadline":"2035-12-29T05:56:15.235Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', 'user:reporter@example.com', 1, false, '2026-12-31 05:56:15.264+00', NULL, NULL, NULL, NULL, 'One alternative is half met 1', '{"title":"One alternative is half met 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'ff762926a0f60703bad73a5a551c5a0c04c3c2e8ec1bb579e29ac73784012286', 1, 0, 'pending', '2026-12-31 05:56:15.3+00', '2035-12-29 05:56:15.264+00', NULL, NULL, NULL, '{"version":4,"revision":3,"stage":1,"requesterPerson":"01a2caab-9a74-7130-8827-8fb2f482bae5","votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:local@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.290Z","person":"01a2caab-769c-773b-b459-6ddf8e105299","invitedBy":"user:oliver"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.300Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e2328d99-bc58-40c7-a73c-2e5a08421b9c","at":"2026-12-31T05:56:15.264Z"},{"id":"0e5edc5e-e185-4db2-ba99-9753448a0db2","at":"2026-12-31T05:56:15.290Z"},{"id":"6242abbe-dfcb-4cf2-a451-430493363a7b","at":"2026-12-31T05:56:15.300Z"}],"createdAt":"2026-12-31T05:56:15.264Z","updatedAt":"2026-12-31T05:56:15.300Z","headHash":"ff762926a0f60703bad73a5a551c5a0c04c3c2e8ec1bb579e29ac73784012286","deadline":"2035-12-29T05:56:15.264Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.315+00', NULL, NULL, NULL, NULL, 'One approval counts twice 1', '{"title":"One approval counts twice 1","description":null,"context":{"area": "keys"},"contextHash":"sha256:df4092497cd384064d662606b121b8c45342b1f6811754cf0fc3a4d1322e9eef","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["user:bob@example.com","user:carol@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":true,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"keys","held":true}]},"applies":true}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'd49707c0d49e9d0dab1f4a468c5a605dfb866cf3cfa033f3ef2a6279a99c069a', 0, 0, 'approved', '2026-12-31 05:56:15.325+00', NULL, '2026-12-31 05:56:15.325+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.325Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"33ae48c3-4f4f-4340-8296-bfdd4e925f22","at":"2026-12-31T05:56:15.315Z"},{"id":"797cb948-ebeb-4840-a05c-19ab16fa4666","at":"2026-12-31T05:56:15.325Z"}],"createdAt":"2026-12-31T05:56:15.315Z","updatedAt":"2026-12-31T05:56:15.325Z","headHash":"d49707c0d49e9d0dab1f4a468c5a605dfb866cf3cfa033f3ef2a6279a99c069a","deadline":"2035-12-29T05:56:15.315Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.325Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a163-7a59-9bf9-6b3546d8f110', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.331+00', NULL, NULL, NULL, NULL, 'Conditional rule does not apply 1', '{"title":"Conditional rule does not apply 1","description":null,"context":{"area": "docs"},"contextHash":"sha256:6b2685bfce705b94f30c3cdc7f9be480e42562755a055649b996b7cc44aa82d9","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":false,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"docs","held":false}]},"applies":false}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '0e2811d09197759bcfeb6d0c17f8c88ffa7e73b907b141de1127b2bbe4aed5c1', 0, 0, 'pending', '2026-12-31 05:56:15.331+00', '2035-12-29 05:56:15.331+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"949acd37-6ebe-4e6b-8cb5-eb39d129dc3f","at":"2026-12-31T05:56:15.331Z"}],"createdAt":"2026-12-31T05:56:15.331Z","updatedAt":"2026-12-31T05:56:15.331Z","headHash":"0e2811d09197759bcfeb6d0c17f8c88ffa7e73b907b141de1127b2bbe4aed5c1","deadline":"2035-12-29T05:56:15.331Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a170-7c05-a760-20217f8c7e6e', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.344+00', NULL, NULL, NULL, NULL, 'Command is allowed 1', '{"title":"Command is allowed 1","description":null,"context":{"command": "git status -s"},"contextHash":"sha256:b86aca14032cce25d62e8830634d5f1bf95be1fd57f521c19635a0d8a01f2a40","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status -s","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4328204abb4cf43590a4895c70707684e5bd1d7eaa1c482592d0656d0d9961cc', 0, 0, 'approved', '2026-12-31 05:56:15.344+00', NULL, '2026-12-31 05:56:15.344+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7eb0b683-4a1a-42db-9c19-9e2314a5d1e1","at":"2026-12-31T05:56:15.344Z"}],"createdAt":"2026-12-31T05:56:15.344Z","updatedAt":"2026-12-31T05:56:15.344Z","headHash":"4328204abb4cf43590a4895c70707684e5bd1d7eaa1c482592d0656d0d9961cc","deadline":"2035-12-29T05:56:15.344Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.344Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a17e-757a-89c3-3ecf034ab87e', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.358+00', NULL, NULL, NULL, NULL, 'Command is not allowed 1', '{"title":"Command is not allowed 1","description":null,"context":{"command": "git status; make deploy"},"contextHash":"sha256:bf127c950b295ef79973e100af221933fc22b5ec17c647c34c16a27043e8ccab","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status; make deploy","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '328e7a7f4241c8d03872f7434a616ac5f839b0cdf403434791ce1d4657a078c6', 0, 0, 'pending', '2026-12-31 05:56:15.358+00', '2035-12-29 05:56:15.358+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1240b118-78ba-4cbc-aedd-5a6a32fdc6ff","at":"2026-12-31T05:56:15.358Z"}],"createdAt":"2026-12-31T05:56:15.358Z","updatedAt":"2026-12-31T05:56:15.358Z","headHash":"328e7a7f4241c8d03872f7434a616ac5f839b0cdf403434791ce1d4657a078c6","deadline":"2035-12-29T05:56:15.358Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a188-72f8-bd18-a6e50fe5ea97', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.368+00', NULL, NULL, NULL, NULL, 'Command is rejected by a POSIX pattern 1', '{"title":"Command is rejected by a POSIX pattern 1","description":null,"context":{"command": "sudo make deploy"},"contextHash":"sha256:9c2d2111f73e0d5e218e118a4b498eff95253dd59708576592654338ec628272","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":true,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"sudo make deploy","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'b0b4fc6ba66f87b8c3319b33ef0ba77c2cb6457dd43c4543c2515ebb8bc1f232', 0, 0, 'rejected', '2026-12-31 05:56:15.368+00', NULL, '2026-12-31 05:56:15.368+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ef42b6d4-7d28-4eed-b2e8-2f0db732bbb4","at":"2026-12-31T05:56:15.368Z"}],"createdAt":"2026-12-31T05:56:15.368Z","updatedAt":"2026-12-31T05:56:15.368Z","headHash":"b0b4fc6ba66f87b8c3319b33ef0ba77c2cb6457dd43c4543c2515ebb8bc1f232","deadline":"2035-12-29T05:56:15.368Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never as root.","inputs":null,"at":"2026-12-31T05:56:15.368Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a18e-774e-8e59-6f3a91153b61', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.374+00', 'deploy', NULL, NULL, NULL, 'Overridden with inputs 1', '{"title":"Overridden with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'dab68458f9f081a264914418371d7e42b9e713e416e130fc92c0766bb989ad0f', 0, 0, 'approved', '2026-12-31 05:56:15.385+00', NULL, '2026-12-31 05:56:15.385+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fd566e70-b282-4531-bb39-095aeb72f50e","at":"2026-12-31T05:56:15.374Z"},{"id":"bc7da53f-8c72-4ad1-a2ba-e8114eecf9a5","at":"2026-12-31T05:56:15.385Z"}],"createdAt":"2026-12-31T05:56:15.374Z","updatedAt":"2026-12-31T05:56:15.385Z","headHash":"dab68458f9f081a264914418371d7e42b9e713e416e130fc92c0766bb989ad0f","deadline":"2035-12-29T05:56:15.374Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 9","inputs":{"amount":300},"at":"2026-12-31T05:56:15.385Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.393+00', 'deploy', NULL, NULL, NULL, 'Collected and revoked 1', '{"title":"Collected and revoked 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'ff771d4f98cba5ffa857d56d446c94468c5842c33972eb1ea33f805994ee2dab', 0, 0, 'approved', '2026-12-31 05:56:15.411+00', NULL, '2026-12-31 05:56:15.398+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.398Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6b2c9358-b6d0-4767-b1fa-da67f551e720","at":"2026-12-31T05:56:15.393Z"},{"id":"4b6e2cae-a395-450a-a736-b85a68ebfb16","at":"2026-12-31T05:56:15.398Z"},{"id":"0cb00e23-215f-4c87-a152-a0828f03a41c","at":"2026-12-31T05:56:15.411Z"}],"createdAt":"2026-12-31T05:56:15.393Z","updatedAt":"2026-12-31T05:56:15.411Z","headHash":"ff771d4f98cba5ffa857d56d446c94468c5842c33972eb1ea33f805994ee2dab","deadline":"2035-12-29T05:56:15.393Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.398Z"},"erased":false,"revocation":{"by":"user:bob@example.com","reason":"Too late","at":"2026-12-31T05:56:15.411Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.421+00', 'deploy', NULL, NULL, NULL, 'Collected 1', '{"title":"Collected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'ab1eab5d869870203102cafb8265d3d8a6ab2d5de387aa7428e5dbd14a5f6a98', 0, 0, 'approved', '2026-12-31 05:56:15.427+00', NULL, '2026-12-31 05:56:15.427+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.427Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c32cd815-9f13-4c6c-ba0c-e676a89a5946","at":"2026-12-31T05:56:15.421Z"},{"id":"a714e4cb-7761-4524-95b2-482d9edc01a6","at":"2026-12-31T05:56:15.427Z"}],"createdAt":"2026-12-31T05:56:15.421Z","updatedAt":"2026-12-31T05:56:15.427Z","headHash":"ab1eab5d869870203102cafb8265d3d8a6ab2d5de387aa7428e5dbd14a5f6a98","deadline":"2035-12-29T05:56:15.421Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.427Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.443+00', 'deploy', NULL, NULL, NULL, 'Lists a person who is erased 1', '{"title":"Lists a person who is erased 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:(erased 82e887ec)"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '0bbad94d0b8406e6f967e5dec60ffa4e3571d6d2b361f71fa9004932ff41a2bb', 0, 0, 'approved', '2026-12-31 05:56:15.783+00', NULL, '2026-12-31 05:56:15.447+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.447Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f9e3a9bb-7ad0-4ab6-a4bc-5c0e5c1dbaae","at":"2026-12-31T05:56:15.443Z"},{"id":"1c08bdb5-2980-4a5d-a318-9fcae29a23d8","at":"2026-12-31T05:56:15.447Z"},{"id":"84c6b2da-a791-4b04-a39a-84e904e618ae","at":"2026-12-31T05:56:15.783Z"}],"createdAt":"2026-12-31T05:56:15.443Z","updatedAt":"2026-12-31T05:56:15.783Z","headHash":"0bbad94d0b8406e6f967e5dec60ffa4e3571d6d2b361f71fa9004932ff41a2bb","deadline":"2035-12-29T05:56:15.443Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.447Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', 'user:(erased)', 1, false, '2026-12-31 05:56:15.467+00', NULL, NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:(erased)","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, '2573a577b30c87fb8a2c97c609702ca6b1f3e735cf1a5bb34156ce97539cf55b', 0, 0, 'approved', '2026-12-31 05:56:15.827+00', NULL, '2026-12-31 05:56:15.477+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.477Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4e0fcd15-ec43-4af6-bb39-74b1ee41a749","at":"2026-12-31T05:56:15.467Z"},{"id":"643c4e11-c827-4c35-bb79-a488059a16d5","at":"2026-12-31T05:56:15.477Z"},{"id":"34b560fa-bb76-4756-81c3-34fd5cb33be1","at":"2026-12-31T05:56:15.827Z"}],"createdAt":"2026-12-31T05:56:15.467Z","updatedAt":"2026-12-31T05:56:15.827Z","headHash":"2573a577b30c87fb8a2c97c609702ca6b1f3e735cf1a5bb34156ce97539cf55b","deadline":"2035-12-29T05:56:15.467Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.477Z"},"erased":true}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', 'user:held@example.com', 1, false, '2026-12-31 05:56:15.502+00', 'deploy', NULL, NULL, NULL, 'Erasure waits for a legal hold 1', '{"title":"Erasure waits for a legal hold 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:held@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '8d792ece85f88c21c6955d51da1ac4e0dd47ce4bc70cedcb80a25a8eaebcd977', 0, 0, 'approved', '2026-12-31 05:56:15.509+00', NULL, '2026-12-31 05:56:15.509+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.509Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f8980efb-47cf-4a4f-9a2b-ca2872eb32a9","at":"2026-12-31T05:56:15.502Z"},{"id":"9ccb88ba-71fc-442a-abab-b10669e4c7d9","at":"2026-12-31T05:56:15.509Z"}],"createdAt":"2026-12-31T05:56:15.502Z","updatedAt":"2026-12-31T05:56:15.509Z","headHash":"8d792ece85f88c21c6955d51da1ac4e0dd47ce4bc70cedcb80a25a8eaebcd977","deadline":"2035-12-29T05:56:15.502Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:15.509Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a21b-75ca-8edc-fef450d7db1c', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.515+00', 'deploy', NULL, NULL, NULL, 'Timeout approves one stage 1', '{"title":"Timeout approves one stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'eb65a4f8c9276bcedfe7f7b8e7de6d59829f85d72bde6fa99b28d2c8e81c8207', 0, 0, 'pending', '2026-12-31 05:56:15.515+00', '2027-01-01 05:56:15.515+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1a93a030-fb81-44ac-8a0d-d4270e226672","at":"2026-12-31T05:56:15.515Z"}],"createdAt":"2026-12-31T05:56:15.515Z","updatedAt":"2026-12-31T05:56:15.515Z","headHash":"eb65a4f8c9276bcedfe7f7b8e7de6d59829f85d72bde6fa99b28d2c8e81c8207","deadline":"2027-01-01T05:56:15.515Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.52+00', 'deploy', NULL, NULL, NULL, 'Timeout approves in the first stage 1', '{"title":"Timeout approves in the first stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '6516c17609de1a6b68b5c33327167a9a69186ec573e584d4798e9ba4e1bb8b7d', 0, 0, 'pending', '2026-12-31 05:56:15.52+00', '2027-01-01 05:56:15.52+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"581c1956-7c1c-4572-8566-d4bab3b57050","at":"2026-12-31T05:56:15.520Z"}],"createdAt":"2026-12-31T05:56:15.520Z","updatedAt":"2026-12-31T05:56:15.520Z","headHash":"6516c17609de1a6b68b5c33327167a9a69186ec573e584d4798e9ba4e1bb8b7d","deadline":"2027-01-01T05:56:15.520Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', 'user:ann@example.com', 1, false, '2026-12-31 05:56:15.524+00', 'deploy', NULL, NULL, NULL, 'Timeout approves in the last stage 1', '{"title":"Timeout approves in the last stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'ddda72cb132736843ab242d8cbe781c6133d457cbfb532c5c8adb2a4fc31762a', 1, 0, 'pending', '2026-12-31 05:56:15.529+00', '2027-01-01 05:56:15.524+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.529Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"392a5dc1-7a6a-4311-b8fe-7ea67144ea66","at":"2026-12-31T05:56:15.524Z"},{"id":"32b60bf0-9d0c-48c6-9975-09e060bec1ab","at":"2026-12-31T05:56:15.529Z"}],"createdAt":"2026-12-31T05:56:15.524Z","updatedAt":"2026-12-31T05:56:15.529Z","headHash":"ddda72cb132736843ab242d8cbe781c6133d457cbfb532c5c8adb2a4fc31762a","deadline":"2027-01-01T05:56:15.524Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.536+00', NULL, NULL, NULL, NULL, 'Each stage has its time, and the first is open 1', '{"title":"Each stage has its time, and the first is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '2a2f8c3421e01d7c10b70165b9eee14d199f5e3f1f9ff399b4768d880d229057', 0, 0, 'pending', '2026-12-31 05:56:15.536+00', '2027-01-01 05:56:15.536+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4dcc99c1-303a-484d-b7c5-e38e1308a4c1","at":"2026-12-31T05:56:15.536Z"}],"createdAt":"2026-12-31T05:56:15.536Z","updatedAt":"2026-12-31T05:56:15.536Z","headHash":"2a2f8c3421e01d7c10b70165b9eee14d199f5e3f1f9ff399b4768d880d229057","deadline":"2027-01-01T05:56:15.536Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', 'user:jürgen@example.com', 1, false, '2026-12-31 05:56:15.541+00', NULL, NULL, NULL, NULL, 'Each stage has its time, and the last is open 1', '{"title":"Each stage has its time, and the last is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'd592bdab7e2935748705be6e8f6a964ac0f52c320087d2144fff9fd39649206e', 1, 0, 'pending', '2026-12-31 05:56:15.545+00', '2027-01-02 05:56:15.545+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:15.545Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"270b4fee-701f-4d97-b951-d65ade837461","at":"2026-12-31T05:56:15.541Z"},{"id":"223eebd8-8bec-464d-82c5-71a6fcdd3207","at":"2026-12-31T05:56:15.545Z"}],"createdAt":"2026-12-31T05:56:15.541Z","updatedAt":"2026-12-31T05:56:15.545Z","headHash":"d592bdab7e2935748705be6e8f6a964ac0f52c320087d2144fff9fd39649206e","deadline":"2027-01-02T05:56:15.545Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', 'user:oliver', 1, false, '2026-12-31 05:56:40.378+00', NULL, NULL, NULL, NULL, 'Create policy applied', '{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae","call":{"$type":"policies","edits":[{"name":"applied","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '47cbaa7368e6f193302c0894ebac1257aff5869d81d0d1f380d972803b2db5ca', 0, 0, 'approved', '2026-12-31 05:56:40.709+00', NULL, '2026-12-31 05:56:40.709+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:40.709Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"20ea7585-f942-43da-b0a5-0da08c61534e","at":"2026-12-31T05:56:40.378Z"},{"id":"c1e9c5a5-261c-471b-a0bc-07f5c6ce60b9","at":"2026-12-31T05:56:40.709Z"}],"createdAt":"2026-12-31T05:56:40.378Z","updatedAt":"2026-12-31T05:56:40.709Z","headHash":"47cbaa7368e6f193302c0894ebac1257aff5869d81d0d1f380d972803b2db5ca","deadline":"2027-01-03T05:56:40.378Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:40.709Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', 'user:oliver', 1, false, '2026-12-31 05:56:40.634+00', NULL, NULL, NULL, NULL, 'Create policy approved', '{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d","call":{"$type":"policies","edits":[{"name":"approved","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '0f511ba1e93f7c12ec0c6e1e29c02b94245cb199b2aa9794bcb637e6569ac846', 0, 0, 'approved', '2026-12-31 05:56:40.719+00', NULL, '2026-12-31 05:56:40.719+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2026-12-31T05:56:40.719Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"532c515a-a084-4f63-addc-3463b9354953","at":"2026-12-31T05:56:40.634Z"},{"id":"e4677334-a451-4016-ab5d-c251d018b951","at":"2026-12-31T05:56:40.719Z"}],"createdAt":"2026-12-31T05:56:40.634Z","updatedAt":"2026-12-31T05:56:40.719Z","headHash":"0f511ba1e93f7c12ec0c6e1e29c02b94245cb199b2aa9794bcb637e6569ac846","deadline":"2027-01-03T05:56:40.634Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-31T05:56:40.719Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caac-0455-7319-92af-78a39a318bab', 'user:oliver', 1, false, '2026-12-31 05:56:40.689+00', NULL, NULL, NULL, NULL, 'Create policy pending', '{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811","call":{"$type":"policies","edits":[{"name":"pending","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'b5e91fbc4c1d7cb023bc522ac5c6043ff0cd927b6fedf72d930fd9ba620f222d', 0, 0, 'pending', '2026-12-31 05:56:40.689+00', '2027-01-03 05:56:40.689+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4a3f3ffa-dac5-4641-a72a-b68dbabb3bb5","at":"2026-12-31T05:56:40.689Z"}],"createdAt":"2026-12-31T05:56:40.689Z","updatedAt":"2026-12-31T05:56:40.689Z","headHash":"b5e91fbc4c1d7cb023bc522ac5c6043ff0cd927b6fedf72d930fd9ba620f222d","deadline":"2027-01-03T05:56:40.689Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', 'user:late', 1, false, '2026-12-31 05:56:45.51+00', NULL, NULL, NULL, NULL, 'Overdue', '{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'a69741c8b4552285ef4c5a245b728923274fbcdd73b9109a8c6db5fc771b03a8', 0, 0, 'pending', '2026-12-31 05:56:45.51+00', '2026-12-31 05:56:48.51+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8ab19abc-0160-4df8-a745-cfdbb2c3a038","at":"2026-12-31T05:56:45.510Z"}],"createdAt":"2026-12-31T05:56:45.510Z","updatedAt":"2026-12-31T05:56:45.510Z","headHash":"a69741c8b4552285ef4c5a245b728923274fbcdd73b9109a8c6db5fc771b03a8","deadline":"2026-12-31T05:56:48.510Z","decision":null,"erased":false}', NULL);


--
-- Data for Name: approval_search; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search VALUES ('01a2caab-9149-7670-9a8b-5119eb15ecf7', '''1'' ''10'' ''a'' ''ann@example.com'' ''deploy'' ''grosse:10'' ''job-1'' ''markdown*'' ''payments'' ''quoted"'' ''some'' ''team:payments'' ''waits'' ''μm'' ''日本'' ''本''');
INSERT INTO public.approval_search VALUES ('01a2caab-919b-762d-900c-7b880b84b08e', '''1'' ''ci'' ''deploy'' ''ever'' ''for'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2caab-91ac-76b5-9721-eeb6ad234cbf', '''1'' ''ann@example.com'' ''anybody'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', '''1'' ''ann@example.com'' ''anybody'' ''approved'' ''deploy'' ''has''');
INSERT INTO public.approval_search VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', '''1'' ''approved'' ''deploy'' ''inputs'' ''jurgen@example.com'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', '''1'' ''ann@example.com'' ''deploy'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', '''1'' ''ann@example.com'' ''deploy'' ''of'' ''one'' ''rejections'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', '''1'' ''ann@example.com'' ''back'' ''deploy'' ''taken'' ''vote''');
INSERT INTO public.approval_search VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', '''1'' ''again'' ''ann@example.com'' ''deploy'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', '''1'' ''ann@example.com'' ''delegated'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', '''1'' ''ann@example.com'' ''delegate'' ''deploy'' ''has'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', '''1'' ''ann@example.com'' ''delegation'' ''deploy'' ''ended''');
INSERT INTO public.approval_search VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', '''1'' ''ann@example.com'' ''delegated'' ''deploy'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', '''1'' ''ann@example.com'' ''deploy'' ''discussed''');
INSERT INTO public.approval_search VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', '''1'' ''deploy'' ''is'' ''jurgen@example.com'' ''open'' ''second'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', '''1'' ''approved'' ''both'' ''deploy'' ''jurgen@example.com'' ''stages''');
INSERT INTO public.approval_search VALUES ('01a2caab-94e4-710c-998a-5eb86d56716c', '''1'' ''ann@example.com'' ''deploy'' ''out'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2caab-94ed-709d-b81e-92a752740781', '''1'' ''ann@example.com'' ''approved'' ''by'' ''deploy'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2caab-9501-7772-a80f-fe255ce6e0ac', '''1'' ''ann@example.com'' ''deploy'' ''escalated,'' ''out'' ''reminded,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', '''1'' ''ann@example.com'' ''by'' ''deploy'' ''escalated'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', '''1'' ''and'' ''ann@example.com'' ''deploy'' ''of'' ''out'' ''reach'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', '''1'' ''ann@example.com'' ''because'' ''deploy'' ''escalated'' ''of'' ''out'' ''reach''');
INSERT INTO public.approval_search VALUES ('01a2caab-9552-7812-ba1f-1f492956ad89', '''1'' ''ann@example.com'' ''deploy'' ''withdrawn''');
INSERT INTO public.approval_search VALUES ('01a2caab-9566-78b8-ad9f-91518733580a', '''1'' ''an'' ''by'' ''ci'' ''deploy'' ''operator'' ''stopped''');
INSERT INTO public.approval_search VALUES ('01a2caab-957c-7f53-8c13-c9b0a95086f5', '''1'' ''ann@example.com'' ''deploy'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2caab-95a8-7181-a791-bafd601ec0dc', '''1'' ''ann@example.com'' ''deploy'' ''no'' ''overridden,''');
INSERT INTO public.approval_search VALUES ('01a2caab-95e3-7d9f-8d73-87d5a1a6e22c', '''1'' ''ann@example.com'' ''approved'' ''by'' ''condition'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', '''1'' ''ann@example.com'' ''condition'' ''deploy'' ''does'' ''hold'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', '''1'' ''ann@example.com'' ''deploy'' ''own'' ''request''');
INSERT INTO public.approval_search VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', '''1'' ''ann@example.com'' ''deploy'' ''reminded'' ''somebody'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', '''1'' ''ann@example.com'' ''away'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2caab-9629-758b-82cb-af57224afb51', '''1'' ''deploy'' ''jurgen@example.com'' ''long'' ''words''');
INSERT INTO public.approval_search VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''program'' ''told''');
INSERT INTO public.approval_search VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', '''1'' ''ann@example.com'' ''deploy'' ''gone'' ''is'' ''program''');
INSERT INTO public.approval_search VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', '''1'' ''ann@example.com'' ''deploy'' ''has'' ''no'' ''program'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', '''1'' ''ann@example.com'' ''deploy'' ''repeated''');
INSERT INTO public.approval_search VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', '''1'' ''active'' ''agent'' ''allowance'' ''files'' ''is''');
INSERT INTO public.approval_search VALUES ('01a2caab-97e9-7bd4-9fcf-a7b1a231a010', '''1'' ''agent'' ''covered'' ''files''');
INSERT INTO public.approval_search VALUES ('01a2caab-9849-7a88-b3f7-73e7a348d5dd', '''1'' ''agent'' ''and'' ''covered'' ''files'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', '''1'' ''a'' ''agent'' ''allowance'' ''by'' ''ended'' ''files'' ''revocation''');
INSERT INTO public.approval_search VALUES ('01a2caab-98ac-7234-80a2-ee6b5a871fd1', '''1'' ''a'' ''agent'' ''by'' ''files'' ''rejected'' ''rule''');
INSERT INTO public.approval_search VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', '''1'' ''agent'' ''conditional'' ''files'' ''needs'' ''stage'' ''the''');
INSERT INTO public.approval_search VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', '''1'' ''ann@example.com'' ''deploy'' ''expired''');
INSERT INTO public.approval_search VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', '''1'' ''a'' ''account'' ''ann@example.com'' ''approved'' ''deploy'' ''local'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2caab-9936-7707-9f9c-862213645a43', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''waits'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''succeeded'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', '''1'' ''ci'' ''deploy'' ''failed''');
INSERT INTO public.approval_search VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', '''1'' ''amount'' ''an'' ''ann@example.com'' ''chosen'' ''deploy'' ''has'' ''of'' ''one'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', '''1'' ''looked'' ''manager'' ''reporter@example.com'' ''routed'' ''up'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', '''1'' ''both'' ''ci'' ''fallbacks'' ''lookups'' ''replace'' ''routed''');
INSERT INTO public.approval_search VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', '''1'' ''alternative'' ''half'' ''is'' ''met'' ''one'' ''reporter@example.com'' ''routed''');
INSERT INTO public.approval_search VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', '''1'' ''approval'' ''counts'' ''jurgen@example.com'' ''one'' ''shared'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2caab-a163-7a59-9bf9-6b3546d8f110', '''1'' ''apply'' ''conditional'' ''does'' ''jurgen@example.com'' ''not'' ''rule'' ''shared''');
INSERT INTO public.approval_search VALUES ('01a2caab-a170-7c05-a760-20217f8c7e6e', '''1'' ''allowed'' ''command'' ''commands'' ''is'' ''jurgen@example.com''');
INSERT INTO public.approval_search VALUES ('01a2caab-a17e-757a-89c3-3ecf034ab87e', '''1'' ''allowed'' ''command'' ''commands'' ''is'' ''jurgen@example.com'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2caab-a188-72f8-bd18-a6e50fe5ea97', '''1'' ''a'' ''by'' ''command'' ''commands'' ''is'' ''jurgen@example.com'' ''pattern'' ''posix'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2caab-a18e-774e-8e59-6f3a91153b61', '''1'' ''ann@example.com'' ''deploy'' ''inputs'' ''overridden'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', '''1'' ''and'' ''ann@example.com'' ''collected'' ''deploy'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', '''1'' ''ann@example.com'' ''collected'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''erased'' ''is'' ''lists'' ''person'' ''who''');
INSERT INTO public.approval_search VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', '''1'' ''a'' ''deploy'' ''erasure'' ''for'' ''held@example.com'' ''hold'' ''legal'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2caab-a21b-75ca-8edc-fef450d7db1c', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''one'' ''stage'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''first'' ''in'' ''stage'' ''the'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''in'' ''last'' ''stage'' ''the'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', '''1'' ''and'' ''each'' ''first'' ''has'' ''is'' ''its'' ''jurgen@example.com'' ''open'' ''stage'' ''the'' ''time,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', '''1'' ''and'' ''each'' ''has'' ''is'' ''its'' ''jurgen@example.com'' ''last'' ''open'' ''stage'' ''the'' ''time,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', '''applied'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', '''approved'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2caac-0455-7319-92af-78a39a318bab', '''create'' ''oliver'' ''pending'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', '''late'' ''overdue''');


--
-- Data for Name: approval_search_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search_version VALUES (4);


--
-- Data for Name: approval_votes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_votes VALUES ('01a2caab-91f2-7e07-8e13-fd20ae4ba077', '2026-12-31 05:56:11.386+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', '2026-12-31 05:56:11.48+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-924b-7812-8ab9-bc67e2cadfe4', '2026-12-31 05:56:11.551+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9302-7a74-a4ca-76300430f6f0', '2026-12-31 05:56:11.677+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', '2026-12-31 05:56:11.721+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2caab-9329-7a9a-a92c-0b41a47d2a67', '2026-12-31 05:56:11.733+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', '2026-12-31 05:56:11.813+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', '2026-12-31 05:56:11.852+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', '2026-12-31 05:56:11.909+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', '2026-12-31 05:56:11.923+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', '2026-12-31 05:56:11.973+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', '2026-12-31 05:56:11.984+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', '2026-12-31 05:56:11.991+00', 'user:dave', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', '2026-12-31 05:56:11.996+00', 'user:jürgen@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', '2026-12-31 05:56:12.054+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', '2026-12-31 05:56:12.089+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', '2026-12-31 05:56:12.095+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-94a7-7d90-9557-437bfe568d0c', '2026-12-31 05:56:12.117+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9522-7359-90ef-adf4f71b246b', '2026-12-31 05:56:12.198+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', '2026-12-31 05:56:12.214+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2caab-95fa-726d-a1e6-f5723e63741c', '2026-12-31 05:56:12.42+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', '2026-12-31 05:56:12.449+00', 'user:away@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-9629-758b-82cb-af57224afb51', '2026-12-31 05:56:12.461+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9629-758b-82cb-af57224afb51', '2026-12-31 05:56:12.47+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-963d-7cb6-85ed-6a5f0befeaa2', '2026-12-31 05:56:12.481+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9646-7ffe-8a0e-62af1dab3939', '2026-12-31 05:56:12.49+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9650-7fc1-9c30-db5ee263894e', '2026-12-31 05:56:12.503+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', '2026-12-31 05:56:12.54+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-969a-7684-a074-322ca58d85f6', '2026-12-31 05:56:12.588+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', '2026-12-31 05:56:12.878+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-987a-72bc-b5b5-16bd01a2f57f', '2026-12-31 05:56:13.058+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', '2026-12-31 05:56:13.111+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-98c6-767f-8a28-09ded5fb0695', '2026-12-31 05:56:13.13+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-98cf-77f0-9b88-de36ce8c6ff5', '2026-12-31 05:56:13.139+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-98ef-7a8a-9ac8-31bb3e59bd1a', '2026-12-31 05:56:13.181+00', 'user:local@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-9936-7707-9f9c-862213645a43', '2026-12-31 05:56:13.238+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', '2026-12-31 05:56:13.248+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', '2026-12-31 05:56:13.252+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-998e-7c0f-8376-44c257af2aeb', '2026-12-31 05:56:13.33+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', '2026-12-31 05:56:13.351+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', '2026-12-31 05:56:15.29+00', 'user:local@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', '2026-12-31 05:56:15.3+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a153-79c4-a6af-26eaebcfeb02', '2026-12-31 05:56:15.325+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', '2026-12-31 05:56:15.398+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', '2026-12-31 05:56:15.427+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a1d3-7862-9d8e-debed15125d1', '2026-12-31 05:56:15.447+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a1eb-7415-a2ed-9dedcb6acfd4', '2026-12-31 05:56:15.477+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', '2026-12-31 05:56:15.509+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', '2026-12-31 05:56:15.529+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', '2026-12-31 05:56:15.545+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', '2026-12-31 05:56:40.709+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb', '2026-12-31 05:56:40.719+00', 'user:carol@example.com', 'approve');


--
-- Data for Name: approval_wakeups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_wakeups VALUES ('01a2caab-9149-7670-9a8b-5119eb15ecf7', '2035-12-29 05:56:11.209+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-91ac-76b5-9721-eeb6ad234cbf', '2035-12-29 05:56:11.362+00', 2, 27);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9361-7bab-ba55-91a4cbaf44fd', '2035-12-29 05:56:11.746+00', 2, 21);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9394-7f95-9534-e9495b13edea', '2035-12-29 05:56:11.796+00', 2, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-93b6-7347-ac63-d780a334d6b4', '2035-12-29 05:56:11.831+00', 2, 4);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-93f8-7a6f-bea5-5cb401ab662c', '2035-12-29 05:56:11.898+00', 2, 26);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-941e-784a-82ab-52ad3fe371eb', '2035-12-29 05:56:11.934+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-944b-7a6d-8f3a-0e3f20d79142', '2035-12-29 05:56:11.979+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9465-766d-9fa4-30e80aeb1d79', '2035-12-29 05:56:12.005+00', 2, 15);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9486-7523-bef4-2f9525ec9d9f', '2035-12-29 05:56:12.038+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-952b-734f-89f2-5d01020d3470', '2035-12-29 05:56:12.203+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-95ef-7f4d-96c5-c8f58a1a78b4', '2035-12-29 05:56:12.398+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-960d-7d69-910e-79659fb9892b', '2035-12-29 05:56:12.429+00', 2, 15);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9621-7bfb-9df9-aaffc26081d0', '2035-12-29 05:56:12.449+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9662-7bb5-9b51-0722dac37b6a', '2035-12-29 05:56:12.517+00', 2, 4);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', '2035-12-29 05:56:11.188+00', 0, 18);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-951c-7a16-bba3-f1d48efce3c4', '2035-12-29 05:56:12.188+00', 2, 18);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-97ae-71c3-a555-6a2056e60dbf', '2027-01-01 05:56:12.878+00', 3, 9);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-98b2-7448-9aee-7ad7fdc0524b', '2035-12-29 05:56:13.106+00', 2, 7);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-9936-7707-9f9c-862213645a43', '2035-12-29 05:56:13.238+00', 2, 7);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-99a3-7656-b6ae-f60e30f849f9', '2035-12-29 05:56:13.347+00', 2, 7);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a0dd-741f-ad94-af743507e1bf', '2035-12-29 05:56:15.197+00', 2, 11);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a103-7db1-a625-0817669b0be9', '2035-12-29 05:56:15.235+00', 2, 19);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a120-7a1d-8c2f-686ec67a4831', '2035-12-29 05:56:15.264+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a163-7a59-9bf9-6b3546d8f110', '2035-12-29 05:56:15.331+00', 2, 2);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a17e-757a-89c3-3ecf034ab87e', '2035-12-29 05:56:15.358+00', 2, 10);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a21b-75ca-8edc-fef450d7db1c', '2027-01-01 05:56:15.515+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a220-7889-a594-f45f1db843c7', '2027-01-01 05:56:15.52+00', 2, 11);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a225-7b69-ba92-d56c7e95bf50', '2027-01-01 05:56:15.524+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a230-7ee2-879e-9d39c9fe8583', '2027-01-01 05:56:15.536+00', 2, 9);
INSERT INTO public.approval_wakeups VALUES ('01a2caab-a235-74c3-8348-deb9a0a51526', '2027-01-02 05:56:15.545+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2caac-0455-7319-92af-78a39a318bab', '2027-01-03 05:56:40.689+00', 2, 25);
INSERT INTO public.approval_wakeups VALUES ('01a2caac-1746-793a-a34d-eedc48b6ee25', '2026-12-31 05:56:48.51+00', 2, 5);


--
-- Data for Name: audit_roots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit_roots VALUES (1, 'eyJhbGciOiJFUzI1NiIsImtpZCI6Ik12cUYteW9MWllXZ1JvTkN2VmlhTUV5TGEtZGhqRG1WRm92VjE1YXQ1SjgifQ.eyJudW1iZXIiOjEsImF0IjoiMjAyNi0xMi0zMVQwNTo1NTo1Mi4xMDdaIiwicG9zaXRpb24iOjAsImFwcHJvdmFscyI6MCwicm9vdCI6ImUzYjBjNDQyOThmYzFjMTQ5YWZiZjRjODk5NmZiOTI0MjdhZTQxZTQ2NDliOTM0Y2E0OTU5OTFiNzg1MmI4NTUiLCJwcmV2aW91cyI6bnVsbH0.YnfQ-QmQYKlxcy1aipDo7XDUnZeNFDBYrbiIciL4U3VSge8SLUPQVSzf5K3PFqCP3-BC4e2cq7Cw3uZdeeHOyg', '[]');


--
-- Data for Name: cluster_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cluster_nodes VALUES ('vm-f64b1618', 'http://127.0.0.1:41935', 'akka.tcp://approvals@127.0.0.1:35325', 734556555, 4, 'up', '0.4.0', '2026-12-31 05:56:38.127637+00', '2026-12-31 05:56:45.126629+00', -0.7, NULL, NULL, '{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29}', 0, 1, 47, '41606e3b250545d9c1bfbae8d1d780f2e1eadb6b80e82d9405866c7a6540ed81');
INSERT INTO public.cluster_nodes VALUES ('vm-96d18f21', 'http://127.0.0.1:50741', 'akka.tcp://approvals@127.0.0.1:41901', 488190480, 2, 'gone', '0.4.0', '2026-12-31 05:55:59.822033+00', '2026-12-31 05:56:22.255796+00', 0.1, NULL, NULL, '{}', 0, 0, 47, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-7a891145', 'http://127.0.0.1:56477', 'akka.tcp://approvals@127.0.0.1:36357', 1677996156, 1, 'gone', '0.4.0', '2026-12-31 05:55:49.87248+00', '2026-12-31 05:55:54.997293+00', 0.5, NULL, NULL, '{}', 0, 0, 47, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-11bb0d96', 'http://127.0.0.1:40881', 'akka.tcp://approvals@127.0.0.1:43273', 1250685476, 3, 'gone', '0.4.0', '2026-12-31 05:56:28.215488+00', '2026-12-31 05:56:34.190855+00', 2.6, NULL, NULL, '{}', 0, 0, 47, NULL);


--
-- Data for Name: collected_decisions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.collected_decisions VALUES ('01a2caab-9940-7016-9635-305dbb3f88b0', NULL, 'a0fb19a553983ea32675d5b31e8125f9', '2026-12-31 05:56:13.282+00');
INSERT INTO public.collected_decisions VALUES ('01a2caab-a1a1-717a-9e83-e1f301957160', NULL, '17d1254a52fae15773251be2e6021464', '2026-12-31 05:56:15.404+00');
INSERT INTO public.collected_decisions VALUES ('01a2caab-a1bc-7066-8e15-2bdcae3e4023', NULL, '73adc893ff5d4f89aeb5103a345eee1e', '2026-12-31 05:56:15.437+00');
INSERT INTO public.collected_decisions VALUES ('01a2caac-02c9-76d4-98cc-79c9bd6f6372', NULL, 'ProposalWorker', '2026-12-31 05:56:41.426+00');


--
-- Data for Name: completed_setup; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.completed_setup VALUES ('first-operator');


--
-- Data for Name: confirm_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: data_protection_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.data_protection_keys VALUES ('key-fb07a766-7744-4441-bfec-8c0a251d60e5', '<key id="fb07a766-7744-4441-bfec-8c0a251d60e5" version="1"><creationDate>2026-12-31T05:55:48.616716Z</creationDate><activationDate>2026-12-31T05:55:48.616716Z</activationDate><expirationDate>2027-03-31T05:55:48.616716Z</expirationDate><descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60"><descriptor><encryption algorithm="AES_256_CBC" /><validation algorithm="HMACSHA256" /><masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection"><!-- Warning: the key below is in an unencrypted form. --><value>+1B48wF5E0KMbx12dAVzS0uuxkwf5GHJbPMBjhiobIsy2WcEPdvjJLq3tfakFF1VUV4cWEUoM2QNUOp0NvA4Cw==</value></masterKey></descriptor></descriptor></key>', '2026-12-31 05:55:48.633758+00');


--
-- Data for Name: device_codes; Type: TABLE DATA; Schema: public; Owner: -
--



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

INSERT INTO public.disabled_destinations VALUES ('webhook', 'gone', 'The endpoint no longer exists (410).', '2026-12-31 05:56:12.797043+00', '7f31d88e9f8a35dacccd9faf2ff1b3c3922a8e4e4756247970296571060bb5bc');


--
-- Data for Name: ended_sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: held_erasures; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.held_erasures VALUES ('01a2caab-a20e-7377-bdc7-f6c77b3197a9', 'user:held@example.com', 'Asked for');


--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('3045b360a56b471835d6f0b57537dc872af9df2c21672b5081b29417b0258f99', NULL, NULL, NULL, 'service:approvals-server', '2027-01-03 05:55:48.544+00', false, false);
INSERT INTO public.invitations VALUES ('35a48e39377bce6b28f1228b93243786a6faad01b763463f07f56a05de11a9a4', NULL, NULL, NULL, 'service:approvals-server', '2027-01-03 05:55:58.088+00', false, false);
INSERT INTO public.invitations VALUES ('7a3fa929dbf840edc0e8c9b26a014c2e02edc3f10aad57e302a6abeb90e17512', '01a2caab-79bf-7c3f-aba0-cca274d7f7ab', 2, '{group:local-team}', 'user:oliver', '2027-01-03 05:56:05.185+00', false, true);


--
-- Data for Name: known_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.known_people VALUES ('user:local@example.com', '{}', 2, '2026-12-31 05:56:15.278+00', false, '2026-12-31 05:56:15.284358+00', NULL, '2026-12-31 05:56:15.278+00');
INSERT INTO public.known_people VALUES ('uuid:01a2caab-769c-773b-b459-6ddf8e105299', '{}', 2, '2026-12-31 05:56:15.278+00', false, '2026-12-31 05:56:15.284411+00', NULL, '2026-12-31 05:56:15.278+00');
INSERT INTO public.known_people VALUES ('user:oliver', '{}', 8, '2026-12-31 05:56:40.159+00', false, '2026-12-31 05:56:40.499566+00', NULL, '2026-12-31 05:56:40.159+00');
INSERT INTO public.known_people VALUES ('user:carol@example.com', '{group:security}', 3, '2026-12-31 05:56:40.703+00', false, '2026-12-31 05:56:41.558824+00', NULL, '2026-12-31 05:56:40.703+00');
INSERT INTO public.known_people VALUES ('user:ann@example.com', '{group:platform}', 3, '2026-12-31 05:56:43.913+00', false, '2026-12-31 05:56:44.430405+00', NULL, '2026-12-31 05:56:43.913+00');
INSERT INTO public.known_people VALUES ('user:jürgen@example.com', '{group:sicherheit}', 3, '2026-12-31 05:56:44.009+00', false, '2026-12-31 05:56:44.430442+00', NULL, '2026-12-31 05:56:44.009+00');
INSERT INTO public.known_people VALUES ('user:agent', '{}', 1, '2026-12-31 05:56:44.271+00', false, '2026-12-31 05:56:44.430446+00', NULL, '2026-12-31 05:56:44.271+00');
INSERT INTO public.known_people VALUES ('user:alice', '{}', 4, '2026-12-31 05:56:43.848+00', false, '2026-12-31 05:56:44.43045+00', NULL, '2026-12-31 05:56:43.848+00');
INSERT INTO public.known_people VALUES ('user:away@example.com', '{}', 2, '2026-12-31 05:56:45.069+00', false, '2026-12-31 05:56:45.423312+00', NULL, '2026-12-31 05:56:45.069+00');
INSERT INTO public.known_people VALUES ('user:bob@example.com', '{group:platform}', 3, '2026-12-31 05:56:44.949+00', false, '2026-12-31 05:56:45.423362+00', NULL, '2026-12-31 05:56:44.949+00');
INSERT INTO public.known_people VALUES ('user:dave', '{}', 2, '2026-12-31 05:56:45.017+00', false, '2026-12-31 05:56:45.423368+00', NULL, '2026-12-31 05:56:45.017+00');
INSERT INTO public.known_people VALUES ('user:late', '{}', 1, '2026-12-31 05:56:45.491+00', false, '2026-12-31 05:56:45.497014+00', NULL, '2026-12-31 05:56:45.491+00');


--
-- Data for Name: local_accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.local_accounts VALUES ('01a2caab-769c-773b-b459-6ddf8e105299', 'user:local@example.com', 2, '{group:local-team}', 2, 'AQAAAAIAAzRQAAAAEIDcuwpEoAdL7LIjFjWJgNi3KFuyczL3Xkvm5efPd9ZHCygCq+9oaEWYkzEb5/RKpA==', 'a4aafb61-2021-4b29-8092-7b92b4e4babf', 0, 'user:oliver', NULL, '2026-12-31 05:56:04.911505+00', 0);
INSERT INTO public.local_accounts VALUES ('01a2caab-79bf-7c3f-aba0-cca274d7f7ab', 'user:invited@example.com', 2, '{group:local-team}', 1, NULL, NULL, 0, NULL, NULL, NULL, 0);
INSERT INTO public.local_accounts VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', 'user:reporter@example.com', 3, '{}', 3, 'AQAAAAIAAzRQAAAAEFGDfaY99x3GWUblDJB4MSXbqiJDRe4Sw0ytkG00D8Mf09GvvJvq+iaSWht52lnyag==', 'a8dba2a4-17b0-4691-bd84-59527f9c9f1a', 0, 'user:oliver', NULL, '2026-12-31 05:56:14.95274+00', 0);


--
-- Data for Name: local_groups; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: managers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.managers VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', '01a2caab-769c-773b-b459-6ddf8e105299', NULL, '2026-12-31 05:56:14.38358+00');


--
-- Data for Name: notification_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notification_reads VALUES ('f970e791-1d1e-431e-b07e-f7ef51b7f906', 'user:bob@example.com', '2026-12-31 05:56:16.50932+00');
INSERT INTO public.notification_reads VALUES ('ec0a13b2-e23e-8610-b7e7-1e2075200938', 'user:bob@example.com', '2026-12-31 05:56:21.691+00');
INSERT INTO public.notification_reads VALUES ('9a783121-135e-8305-aabc-59e13e38f43e', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('d686253f-6a70-80e6-b158-c0a8fa474abf', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('73b22ae4-49ac-824c-9b90-02e2401368e5', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('a8ae48c4-9c2b-8efc-a4fd-b6ea4b65e4e0', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('f6a5f454-c70a-844e-b9a1-c9721d9b1ea9', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('7752f137-85e4-8001-b232-81b13bd9e97a', 'user:carol@example.com', '2026-12-31 05:56:21.727+00');
INSERT INTO public.notification_reads VALUES ('60eca5f1-74bf-8e14-a73c-4a09fef3c8c4', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('64699d88-7614-8c86-bf1a-648633cc9720', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('6ce06959-ca4e-8f30-a3a7-7f4386786b57', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('e4a8c2af-dc2c-8f55-b41e-0b5f98652dd0', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('03c8a7eb-03e6-8db2-871f-0efa3051db16', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('97f0e5bd-87f4-8bd3-87b1-73bf56148397', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('0e2fe785-fea9-83fa-8da0-7659ed1e1a98', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('d70f843b-288d-8e24-913a-a8f2f9f1dd90', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('622edcbd-dc44-88c4-8a44-6462d2387337', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('35e6290a-5935-8b7f-9510-6ad0741a63d8', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('3e8b892b-9fd7-8eff-81c6-31595b23283b', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('0fad7fa4-268b-89b3-9898-f71ccc7ae6d3', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('957ce886-5daf-86de-bfb0-d50d5b355fe0', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('b441c507-4b42-8f90-96bf-572465a1fb24', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('2bb56c78-8cdf-8767-8840-be157f3cc8a1', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');
INSERT INTO public.notification_reads VALUES ('8a7f0b59-3036-896b-9926-8a29070fbfb1', 'user:carol@example.com', '2026-12-31 05:56:21.728+00');


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('01a2caab-769c-773b-b459-6ddf8e105299', NULL, NULL, '2026-12-31 05:56:04.383705+00');
INSERT INTO public.people VALUES ('01a2caab-79bf-7c3f-aba0-cca274d7f7ab', NULL, NULL, '2026-12-31 05:56:05.184209+00');
INSERT INTO public.people VALUES ('01a2caab-9a74-7130-8827-8fb2f482bae5', NULL, NULL, '2026-12-31 05:56:13.556434+00');


--
-- Data for Name: person_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_names VALUES ('user:local@example.com', '1970-01-01 00:00:00+00', NULL, '01a2caab-769c-773b-b459-6ddf8e105299');
INSERT INTO public.person_names VALUES ('user:invited@example.com', '1970-01-01 00:00:00+00', NULL, '01a2caab-79bf-7c3f-aba0-cca274d7f7ab');
INSERT INTO public.person_names VALUES ('user:reporter@example.com', '1970-01-01 00:00:00+00', NULL, '01a2caab-9a74-7130-8827-8fb2f482bae5');


--
-- Data for Name: person_subjects; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: policy_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_changes VALUES ('files', 1, 1, 'policy-put', '2026-12-31 05:56:04.009+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"wduGkKxYWYSiP0XSipuOLg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:04.009Z","payloadHash":"c74eb8689232acc5e9ed7cc2d3b62e2f1852efeeccd31db52cbb43cba1b7f9d3"}', '0000000000000000000000000000000000000000000000000000000000000000', '078c28eab0e33b7e16089a6a7f6b48dd88d11cf1a6e4804673a120000a79d706');
INSERT INTO public.policy_changes VALUES ('files', 2, 2, 'policy-put', '2026-12-31 05:56:04.212+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"IdFCQHAeCkMaa/sP1ch7uA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":2,"version":2,"type":"policy-put","at":"2026-12-31T05:56:04.212Z","payloadHash":"eae36610eeb8ed9249f2dc431553c03bbb2340fb39cc29d4bcf6635f4302a893"}', '078c28eab0e33b7e16089a6a7f6b48dd88d11cf1a6e4804673a120000a79d706', '2a20b12028a949b99749599e8bbeb5774d8073c69be3493984401257f420cd99');
INSERT INTO public.policy_changes VALUES ('access', 1, 1, 'policy-put', '2026-12-31 05:56:04.254+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"LEhW2jXdRv3lW1v5/nrROw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"access","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:04.254Z","payloadHash":"ac88aaef6a0f8f4762627fb399ce1e44ec9f4502880d623c4742608486d425f1"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c395cae23cfdb59bf9dc112df07de981baf67e073e0f8a1701e735ea1cdf2040');
INSERT INTO public.policy_changes VALUES ('retired', 1, 1, 'policy-put', '2026-12-31 05:56:04.278+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"CHg5Q8+e2z8RPJRCeag8Fg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:04.278Z","payloadHash":"76d4b76899b4a75a8999167b8d7ab2e76963bfccab47956a44213707a82381b5"}', '0000000000000000000000000000000000000000000000000000000000000000', '0383bf52c3cc9a6e69b1a9a7ef16c70c55f151542fd122f79631177433aa06bd');
INSERT INTO public.policy_changes VALUES ('retired', 2, 1, 'policy-deleted', '2026-12-31 05:56:04.31+00', '{"type":"policy-deleted","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"DTYIyJCLZYCSeYFFZPlImQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":2,"type":"policy-deleted","at":"2026-12-31T05:56:04.310Z","payloadHash":"d5bebc3b276ee7eec57bd1937f78022b6242703426bf86fc27c990b6cf9fe399"}', '0383bf52c3cc9a6e69b1a9a7ef16c70c55f151542fd122f79631177433aa06bd', 'f98758581cbec3a209a3e3e95c1e467d516b1cb594b1410f8d1484a03bbdcb2c');
INSERT INTO public.policy_changes VALUES ('routed', 1, 1, 'policy-put', '2026-12-31 05:56:13.365+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"t6I1ZZdCtj+XrmheB2xEqg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Manager","rules":[{"from":["manager"],"min":null,"fallback":["user:carol@example.com"]}]},{"name":"Review","anyOf":[[{"from":["user:jürgen@example.com"],"min":null}],[{"from":["group:plat{/suffix}"],"min":2,"fallback":["group:platform"]}]]}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"routed","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:13.365Z","payloadHash":"f2114980f55b10a90e0fefbb2cf29c5f0c602047571e88e0ff63b3cf851c854c"}', '0000000000000000000000000000000000000000000000000000000000000000', '6192e4a0c289663cbfa635e69d9587691f7d04c40540522b89afe56e8bd4d5b6');
INSERT INTO public.policy_changes VALUES ('shared', 1, 1, 'policy-put', '2026-12-31 05:56:13.401+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Y9+D3gDEa3en86griW29iA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":null},{"from":["user:bob@example.com","user:carol@example.com"],"min":null,"when":{"path":"/area","op":"eq","value":"keys"}}],"shareVotes":true}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"shared","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:13.401Z","payloadHash":"a6787afcb7d6950e5ad20350cc5668fcba3c382e53b73d290d134fd48d339fad"}', '0000000000000000000000000000000000000000000000000000000000000000', 'bbc8c77883205af3c332433df886e37a7d57594e24453e824fb8115e39f779e6');
INSERT INTO public.policy_changes VALUES ('commands', 1, 1, 'policy-put', '2026-12-31 05:56:13.488+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"EUsr5iQwY4zs7LvUUQezIw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null,"examples":[{"name":"Status","context":{"command":"git status"},"expect":{"status":"approved"}}]}}', '{"policy":"commands","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:13.488Z","payloadHash":"a24f27761e5cbd3812ebd9e0dc6d53fc59c67a93bdf57fdc9187a9bee8cee39d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ca8c6c330d70b0b6ab2490de3b5e698d5595cf73d1a6914e2998a8f7b5daf977');
INSERT INTO public.policy_changes VALUES ('timed', 1, 1, 'policy-put', '2026-12-31 05:56:13.533+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"akGIRkIFvJWW5TN27uCvSQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":172800000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"timed","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:13.533Z","payloadHash":"1f6d5305bd649f0d29cf9545cd520f560fc68a63dce799d445735eede3d549aa"}', '0000000000000000000000000000000000000000000000000000000000000000', '362a16c84111c546032c237c10308eb02c960e99fbfcb0cb808c5905fa98ad6c');
INSERT INTO public.policy_changes VALUES ('noticed', 1, 1, 'policy-put', '2026-12-31 05:56:15.948+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"MawKd+Azi8ZZqp/D9+k7bw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:15.948Z","payloadHash":"575a73257ad3542232ebd91b63f6197e7fe64317a28723c8524d4c337f94b054"}', '0000000000000000000000000000000000000000000000000000000000000000', '47c8a5ecc0167810bbf1109d2bc362d6ac62788dc2ad0dfdd71758e56b375113');
INSERT INTO public.policy_changes VALUES ('noticed', 2, 2, 'policy-put', '2026-12-31 05:56:15.963+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"DEipVKX04QTGqVSEhVGS6A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":2,"version":2,"type":"policy-put","at":"2026-12-31T05:56:15.963Z","payloadHash":"821da00ffb20d37bbd363f281db691aedb36dcefbe7b6f56ea6825918cc1e11e"}', '47c8a5ecc0167810bbf1109d2bc362d6ac62788dc2ad0dfdd71758e56b375113', '42a207d4d3f636dc1d063783d1301f0d2bbf4e4473b23b2c1e590a125d6e7b41');
INSERT INTO public.policy_changes VALUES ('noticed', 3, 3, 'policy-put', '2026-12-31 05:56:15.977+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"WGWIjHv23s6RbS1q05x8Cw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":3,"version":3,"type":"policy-put","at":"2026-12-31T05:56:15.977Z","payloadHash":"51427ed7bdd1974efc4d093513950f7e5a5f6a062c65d2510db0dfc38ecbbdac"}', '42a207d4d3f636dc1d063783d1301f0d2bbf4e4473b23b2c1e590a125d6e7b41', 'e5e9de6d3fb5612228b41d22920a2c105747f3c77f394e0ccac2269f5bf9332c');
INSERT INTO public.policy_changes VALUES ('applied', 1, 1, 'policy-put', '2026-12-31 05:56:40.758+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"pvKTVQdxThip75MANAxYdQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"applied","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-31T05:56:40.758Z","payloadHash":"2039fd1451e53c1080ad3fee378d5fc91f07478860e976b6d52f25b8d74acf2e"}', '0000000000000000000000000000000000000000000000000000000000000000', 'de306828663aa6e091f5c6a8de99e99a482315412e1c9eec8965d22263a60fd1');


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



--
-- Data for Name: policy_notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: recovery_links; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_migrations VALUES (1, 'initial', '54337c9be5c85d60d39e52a98c94b77f7deb85b5f94eb925fd604860e948b0ad', '2026-12-31 05:55:47.944821+00', 1);
INSERT INTO public.schema_migrations VALUES (2, 'audit_roots', 'f85c680fb5a3f20dd997f5fd9b349693b68dd5efc689c4ede679c0143068d580', '2026-12-31 05:55:48.005275+00', 1);
INSERT INTO public.schema_migrations VALUES (3, 'compatible_from', 'ae094405c7713688ad656c443eaff1b1211e750936ea9fae3a39e09238059161', '2026-12-31 05:55:48.00884+00', 1);
INSERT INTO public.schema_migrations VALUES (4, 'ended_sessions', '2434af84043c4ab1afce9a39c206ec22ce91159bf51f12f4edf7884e3ddc4e2b', '2026-12-31 05:55:48.009673+00', 1);
INSERT INTO public.schema_migrations VALUES (5, 'signed_out_people', '718f2d9050a5a8bb58ca518f97e3785da5fdc685a225f0de9099279e2a38e727', '2026-12-31 05:55:48.011081+00', 1);
INSERT INTO public.schema_migrations VALUES (6, 'retry_key', 'ddb6b5cf6c4d1c1be98baac425208b8aed98488a60e3bdc22035e33a65dddbe3', '2026-12-31 05:55:48.012879+00', 1);
INSERT INTO public.schema_migrations VALUES (7, 'sign_out_key', 'fda5c41494e1b23d27da9788ed38f6d72dbd43cc2021a571bdf941e99a6445d0', '2026-12-31 05:55:48.013343+00', 1);
INSERT INTO public.schema_migrations VALUES (8, 'assignees_by_priority', '4ffc7f2080c1d29caa3938c6316f0af369f455bb00fed39f69ed1a8130e6b462', '2026-12-31 05:55:48.013807+00', 1);
INSERT INTO public.schema_migrations VALUES (9, 'credential_age', '1ae5dc5331e7c8e3d4637a42e55c689838cc760a0d1fde29cca326bb58368c17', '2026-12-31 05:55:48.016888+00', 1);
INSERT INTO public.schema_migrations VALUES (10, 'session_renewals', '339354e5dcb98fead911284adf2a800ae2675b5704153977dab9db8b832aa119', '2026-12-31 05:55:48.017462+00', 1);
INSERT INTO public.schema_migrations VALUES (11, 'search_quotes', '64cfdf5e27a8a2bebeb41b5aa7e4e88ad9717427d890f52608f2c0b3eecad00e', '2026-12-31 05:55:48.019566+00', 1);
INSERT INTO public.schema_migrations VALUES (12, 'disabled_address', '0e59ed1226ec3437ca94b23bb1a7763cd1b9cd92c4a647262f831aa183a27978', '2026-12-31 05:55:48.020047+00', 1);
INSERT INTO public.schema_migrations VALUES (13, 'statistics_lists', 'a132d59dc56f8b6c96303edf60412d3f8e1ba90e20d646bd148458993467d18e', '2026-12-31 05:55:48.020833+00', 1);
INSERT INTO public.schema_migrations VALUES (14, 'idempotency_keys', 'db8db7a9d7eede49227890b56a7b4936d8c0da10c45e3ef7332a294bd04048d6', '2026-12-31 05:55:48.022589+00', 1);
INSERT INTO public.schema_migrations VALUES (15, 'key_collation', 'd24b4edf640ace514f9757ebf021b8cc3d893db64790dc632146dcae09b52579', '2026-12-31 05:55:48.025866+00', 1);
INSERT INTO public.schema_migrations VALUES (16, 'due_deliveries', 'b592821ac98d25191fe17467ef16cf5c1d4e8e594faa4fcc26f79aa7d9d4bcdf', '2026-12-31 05:55:48.056318+00', 1);
INSERT INTO public.schema_migrations VALUES (17, 'delegated_at_creation', '3f07c18a818a71ca28bc386f6421102afaa06ade420fcb2e6b24419895855f76', '2026-12-31 05:55:48.057617+00', 1);
INSERT INTO public.schema_migrations VALUES (18, 'approved_jobs', 'fe744f386516733e93175dda551a070c4d83992002aae0ecc70989ac9837ee28', '2026-12-31 05:55:48.059597+00', 1);
INSERT INTO public.schema_migrations VALUES (19, 'collected_decisions', 'e533cc8758b72b11720029b03a127d1fa64c6bebcf1e4f627cbcefd5897d1145', '2026-12-31 05:55:48.060735+00', 1);
INSERT INTO public.schema_migrations VALUES (21, 'token_keys', '4af3c77bdc3bcae15d028726b02d8551fb41a094aa4e912a43756d7cc602d686', '2026-12-31 05:55:48.065758+00', 1);
INSERT INTO public.schema_migrations VALUES (22, 'search_labels', 'ac2ad31cf49ebc8596f2b758f42f60b8de4cffb8cfad27d1e573e876fc6e7b38', '2026-12-31 05:55:48.069585+00', 1);
INSERT INTO public.schema_migrations VALUES (23, 'people', '2f9719cd200d0716277f6160a8e4e79290359160e70c708e035fc6995cb1316a', '2026-12-31 05:55:48.070113+00', 1);
INSERT INTO public.schema_migrations VALUES (24, 'directory', 'c56799bcde77d13b7b1c4a517cbc5dfd66f9f7f4e4b32765f0af1df78915339d', '2026-12-31 05:55:48.079991+00', 1);
INSERT INTO public.schema_migrations VALUES (25, 'sessions', 'a4d8bd8f0692d292876ccb636c2010579abbe6feee9231a949af460bfa1a559e', '2026-12-31 05:55:48.088532+00', 1);
INSERT INTO public.schema_migrations VALUES (28, 'agents', 'ce739e40da61855c3ed26d10619ec8a4489aab1eebd822d79ed41bdd2e9dfc2f', '2026-12-31 05:55:48.093081+00', 1);
INSERT INTO public.schema_migrations VALUES (29, 'delivery_crashes', '340b751a277794838948ae4671e8a14625e3429a580b74d940b009b50cb2aa67', '2026-12-31 05:55:48.093967+00', 1);
INSERT INTO public.schema_migrations VALUES (30, 'access_versions', '7429cc61f23756d99c63c5be02113c010a684c2e9cd9462003dfc539cc48aed3', '2026-12-31 05:55:48.095322+00', 1);
INSERT INTO public.schema_migrations VALUES (31, 'person_keys', '15202f5779a856bba96fb5dffc7503751c167eb9b2495483ea3293b4c2aa4d46', '2026-12-31 05:55:48.106769+00', 1);
INSERT INTO public.schema_migrations VALUES (33, 'audit_frontier', '3792ad3c53772ac52504517cff24b342c3f28d8a2039ccc4431f2dc1f6170bcf', '2026-12-31 05:55:48.123572+00', 1);
INSERT INTO public.schema_migrations VALUES (35, 'failed_deliveries', 'f1985ab554bd7779d749aac8e734c620c99b5db0d6092ceea076621fbb2fa8c4', '2026-12-31 05:55:48.126309+00', 1);
INSERT INTO public.schema_migrations VALUES (36, 'revocations', 'b8dc4e11260974f4731c947dc942a77ebb210368165bc64aa403416c7a12e3f9', '2026-12-31 05:55:48.127298+00', 1);
INSERT INTO public.schema_migrations VALUES (37, 'account_recovery', 'e9a79c79874b0a5f143c4c3008b891cb8839dde150b2735b964dd917943154c1', '2026-12-31 05:55:48.129049+00', 1);
INSERT INTO public.schema_migrations VALUES (39, 'search_rebuild', 'c4f816de1cc1fb45e2379c708b30b7531b11a443f31d285d61939bf315c73a54', '2026-12-31 05:55:48.137093+00', 1);
INSERT INTO public.schema_migrations VALUES (41, 'admin_requests', 'f6ec0a8113ca795e5fa1c9a61468954455a238588fda88580f5fc2f43e580675', '2026-12-31 05:55:48.14563+00', 1);
INSERT INTO public.schema_migrations VALUES (42, 'policy_notices', 'b90aab4bfd9bbdc07b57c341ccb28a3da168f67a90fd44c2f9e83884be0ef7f4', '2026-12-31 05:55:48.148434+00', 1);
INSERT INTO public.schema_migrations VALUES (43, 'workloads', '8fe8500fd1fca06556bb6c56038d36e850483495b561d5679ff269593b8fa827', '2026-12-31 05:55:48.156668+00', 43);
INSERT INTO public.schema_migrations VALUES (34, 'routing', '3ca82cd6bb4fd100d317012df737a09ce7e9432e42313877c430c3f0b7743091', '2026-12-31 05:55:48.124871+00', 34);
INSERT INTO public.schema_migrations VALUES (20, 'named_policies', '0d6b96c23fba628cf11660dc774cb218af0d1c32e58fd3d978a3953ad078f1de', '2026-12-31 05:55:48.062853+00', 20);
INSERT INTO public.schema_migrations VALUES (32, 'local_accounts', '449e9347311bf3b841c2cb61f2a20d0c0d7fe870678874957b166ec71f5baa41', '2026-12-31 05:55:48.112504+00', 32);
INSERT INTO public.schema_migrations VALUES (26, 'allowances', 'fb4ebb02f33a22bfd89b63a01742aad80127a73d84d2b2b9c03b63db4f7ac285', '2026-12-31 05:55:48.090982+00', 26);
INSERT INTO public.schema_migrations VALUES (38, 'local_groups', 'abbe90473b4b6c240eac190c24ac605515aa5a7fe422a56c6a13c6f510b7d488', '2026-12-31 05:55:48.131692+00', 38);
INSERT INTO public.schema_migrations VALUES (47, 'managers', '3dd4abd707b9573a4fa1227747530cf8cab8514167eac1260107be9ba5df6fda', '2026-12-31 05:55:48.163836+00', 47);
INSERT INTO public.schema_migrations VALUES (45, 'device_codes', '1d1492d587685f1bd72b8fd23d38e3d9fc7c2568025525e26744402f977b9550', '2026-12-31 05:55:48.157629+00', 45);
INSERT INTO public.schema_migrations VALUES (44, 'collection_times', 'cd85f33933670cc213d66c49dd415c440b93a357f4fa048e6aa6b727fb0d2222', '2026-12-31 05:55:48.157137+00', 44);
INSERT INTO public.schema_migrations VALUES (46, 'governance', 'cddb12680ff1896194ed3c8cd6daeef41822163a8ff880a2ed422b985ce2e24b', '2026-12-31 05:55:48.160859+00', 46);
INSERT INTO public.schema_migrations VALUES (40, 'admin_log', 'fd959df6124e1e0e9afa175d5d3fbc82fd65dd716f10b80d49eb421f6aac4b41', '2026-12-31 05:55:48.140279+00', 40);


--
-- Data for Name: search_rebuild; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: secret_settings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret_settings VALUES ('auth:apikeys:0:key', 'MiSpnLVyfz8aaLOlwwp/Bw==', '1dbce4', 1);
INSERT INTO public.secret_settings VALUES ('auth:jwt:signingkey', 'uqabSCJ0yxfleHr3nDqNlw==', '5642dd', 1);
INSERT INTO public.secret_settings VALUES ('channels:webhook:signingsecret', 'zxRIwgvbiwuAP0Qf6Y53zg==', '6dccb9', 1);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:busy:url', 'M2YrAKvgveLVOgPTWCXEXQ==', '4faea9', 4);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:gone:url', 'idEoI3V5qQ4LlCEe1AuFnQ==', '92f06c', 4);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:ok:url', 'STksLEFH0tdvOXsV99bOPA==', 'a0ad7d', 4);


--
-- Data for Name: session_renewals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES ('01a2caab-789d-7ae3-b629-60dbb3df06a7', '4f11879ade2f30871f0cb222ba547847687d51df09a3f1f36d6e82175e7c29af', 'CfDJ8GanB_tEd0FEv-yMCiUdYOUbLuqGGOvxTttzfyzEXoC8DMBUyc3hW8o9oYUOpAw_IZSNMm76Fk1Df3tUZn7yjLcssCrrN_65BIHBzJ5J0EVYnt3kB_xKzucx9NvtBPyIFgbp6ZXnoo1H3_R0BUGYg9Zk1RDcQiTBMq0QohNE2dZ-zAv1ZmhdXo_hxZKv2UBvO87Q14WUr3f-51g_msT9A9M1L2M6wa0WQzPwtvAIz_-UEnMdj5PebEqiTCKi9wNL4yj3agREgaIC3P6nUL0eUI6sY-b7SFT2NwtZ3jQZnUVcrMR-vc3Zur2JC8vDKxSg7_7jtJlbgkLax7aBCdf-9a6loRLaqJGm04cWsrJwzCNWImu26ohh2UXrOLeaDcg4bgJyh1LohTGYfHwSGHLfEp_idlEZUGNcykGxPtCzpPkdqbmzKkrpfztJVnsAnJ_RKFV_SnBvn1AnZpvoIF8jpx0uBi7W3sCV8HHtQxGLUfcXNFvSLw8ta07jffqM1zZnClsXBnpxNn-WbFC9SmPr5c7pDuAVq7223V7XDmVlejrFJUBvOXSNrAt3cVpcR2V8r1Lnmpiy62g6gSWfY_ICawwMRIjZmvqGjXiVoo04A6yj', '2026-12-31 05:56:04.900854+00', '2026-12-31 05:56:04.900854+00', '2026-12-31 13:56:04+00');
INSERT INTO public.sessions VALUES ('01a2caab-9bee-7992-b5e3-c052ef6f68e1', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8GanB_tEd0FEv-yMCiUdYOVAmFBUqg2bBnzElohEB92UZ6BdrOjTD1-mlKcO5CdVkRzU5iC5w12xM4Dcmpgz8ruaE78ysTx2zULTGFWSG-6B-TykCOtDaJPiSDYqweC5GuPA4_znzT2DcEeSs5vWcUbo2iXNA4wAPakxGFksqx3ouDT28CGVeAFl6WfdKtQAolKM1afefi7lg_QhTZxU6lMSlEtCECwscAXOhDYHmIPLI-8b9oWUMgWhahudFtRQ0xYNTfuve4SrhL2danHcaOs-e3w28UHeIbxdGm_2SrodtLz_bO6IwppKW0rxskChtNyJ2lb6Phuusrva2DMiuPgVCnBxa9nwXrT3vF939r3XzrG82e8QXiXD9oEsXf3R7i92yw9RM17WcJzkAeBXZWZL4k1YT4uuX-YjYygn-AvP3AcqHAQxkj7QakEOGRh6eCdvJfbHUR_B6bNt8JoRgRwQ64xzrn6cBRyc9LG18FqxDSOZC0Xei9_ypndFVcQhgS5n1huU4EXEBmSJ5gCbeEZQCqt638oMXCxH7MFNAX38MDt7Fv7D_A0rSeedHp73sQVAO6Zj-DyE_-kH1k2JXYg', '2026-12-31 05:56:13.93659+00', '2026-12-31 05:56:13.93659+00', '2026-12-31 13:56:13+00');
INSERT INTO public.sessions VALUES ('01a2caab-9fe1-747c-9956-38b768f319a5', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8GanB_tEd0FEv-yMCiUdYOVmOsUAi6JEcdMZkXAaIorhxuPy8Y8cX2MYYY5FSMI5kvW7VnQeU6-E1PfTSKSIo-LyfzLr0GVJMrYAmVBG_1cdz4A_H2G2RagHUzywondoQCxCeh7q8EIfR6pnuOG084MY2T4QYbGjJkJJ8ZG8AePOGGOMb8194NYMe-9qHMDWK3sEdUoiT_yzTpikgw2cV2eW3Oc-jaycde5F0kis1QBtfsUXHJnum_CYSJmTd_2B00bjC_TBm2ASmbRngku6L7TXIrUvZDOSKG8qLIkbN7JmvBp9FpS-qWD7V2uJONMNPn7aYbrmUHfagb33MnS7L0CMh9EjCDrokzKK35xOd4QJJtQmhWkuSmwnshsCPgR0YBEer2aYXywuXgjOeY2GJaI-kuZWg46AnCj-rDSIaIR2DgRX1lIbRsFCjAEYl7kzITvU2ZAphznLgEJ9sPuSuV5DDf4I1_LH726vCzMCn4QiLPRr5uk2BMg3yJhOp0vuUFS8TCsgH8UegSZvGd5nWvY0GJ6C-HT7EZWFBPTYu58ztcv-9a18xEwLio5k2XeRYl9tiRW4o7YOw6p-DV40F3g', '2026-12-31 05:56:14.947824+00', '2026-12-31 05:56:14.947824+00', '2026-12-31 13:56:14+00');
INSERT INTO public.sessions VALUES ('01a2caab-a03e-7850-a3ae-240f41383276', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8GanB_tEd0FEv-yMCiUdYOVXyT9vmP80PA4xqRjat2Tu9JDgZxfPrb_1c3vZJxDW7VDu1adGYMb5owh6nRY3rHHPGsveOwQSob0GbM7X5Dzk9ALetg6qt93rU5V61DbvSxYeBX0oq2a7lyMmS0MseNpy0oRpjW2sjqxtQ7vSuR3-5bbnrNno9QWO4kYHKywXEJM-teijWUIwKFRaaAIY8XfSPTjEElEra5HgJSoPVgVHXYkCgIYxchsdM2IXrAkZbdsmPDqovFo_vxlIcQBkchL0Dlg4UEf0FWMXmij2Q6bdHVJK3cRzd6JhQJre1mwilQN4r-DNT5ohBX5KrUGo9CQ2b1zo7YmcsC9oFkAeMDuk9WwJTZJ5Eo7I8JdQsDFc5KmHz4akQiAU4Mb82Cyv3SZAKavXcZnnW_L2_oBttuyvdB1eFlNG-6qN8U7X-EjHaZV5OxKOeTUO2uQ2yeeWJ2bOQbrRU3zmNnLzmuYUa4MTnyny7FeuU552kfF4ReZOMZNPeUEyxeYjLEiLWt-hCEoUgyLssplhvWYnUZRxk1L9CjRA5qjbbyAgIdsgAkV304Q8QcOlvlpy-n1sh__F5lSpgUhsQ0_SbfKiLDcE8y6h', '2026-12-31 05:56:15.041373+00', '2026-12-31 05:56:15.041373+00', '2027-01-30 05:56:15+00');


--
-- Data for Name: sign_in_attempts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signed_out_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signed_out_people VALUES ('b9711c1b3e6fbf49f19fb9ca1db5251fe4b3ecc42a8269a6d6426905f311ea56', '2026-12-31 05:56:15.595+00', NULL);
INSERT INTO public.signed_out_people VALUES ('da7c1fa495e6dc434f043e841f4687481d12b380a012edefc184a1d5a457b422', '2026-12-31 05:56:33.272+00', NULL);


--
-- Data for Name: signing_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signing_keys VALUES (1, 'MvqF-yoLZYWgRoNCvViaMEyLa-dhjDmVFovV15at5J8', '{"kty":"EC","kid":"MvqF-yoLZYWgRoNCvViaMEyLa-dhjDmVFovV15at5J8","alg":"ES256","use":"sig","crv":"P-256","x":"EDiypqRVpMOtGhq7U4tsgfKHOj1-Z7qfle5Ms6E5Wl8","y":"qeumCj-AGjtV7kEW6GmvqRZPjXhuogZkioqgTGgFpzE"}', 'CfDJ8GanB/tEd0FEv+yMCiUdYOU/l9zb0ij5jPmu3Qnwg+TA0FC7+u4RaxE/FJ/DbIM9WMMUtbrF7jqiVeXM6Bx9qcuR1rMqqABjIRzoAkQTSrl9j9tb1xobawrsrO2eHyHC+KSbIqd08AxHaaFyrJ3ShM1KrRjmMzRuv12/x46gwTmwWumX+DBMhmIKpm0aHTwoF3Wz4RMtQ8R8sgJWON4qUEX4C9lxKAqT1xpnbamlN5z2KpyFJKh0vIqtXoQDEJ2Htw3BwJIxJryWrmk2XSlmsb1aO5fXeL0dxh9zZP5cQ/3h', '2026-12-31 05:55:50.062127+00');


--
-- Data for Name: token_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: user_preferences; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.user_preferences VALUES ('user:away@example.com', '{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":{"from":"2026-01-01T00:00:00.000Z","to":"2035-01-01T00:00:00.000Z","delegate":"user:dave"}}', '2026-12-31 05:56:03.610348+00', '2035-01-01 00:00:00+00');
INSERT INTO public.user_preferences VALUES ('user:carol@example.com', '{"channels":{"requested":["in-app"],"reminder":[]},"timeZone":null,"quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":null}', '2026-12-31 05:56:03.683861+00', NULL);


--
-- Data for Name: watched_proposals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.watched_proposals VALUES ('01a2caac-040e-7bb9-a812-2580cb442afb');
INSERT INTO public.watched_proposals VALUES ('01a2caac-0455-7319-92af-78a39a318bab');


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.approval_audit_log_position_seq', 200, true);


--
-- Name: cluster_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.cluster_ids', 4, true);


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
-- Name: device_codes device_codes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.device_codes
    ADD CONSTRAINT device_codes_pkey PRIMARY KEY (digest);


--
-- Name: device_codes device_codes_user_code_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.device_codes
    ADD CONSTRAINT device_codes_user_code_key UNIQUE (user_code);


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
-- Name: held_erasures held_erasures_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.held_erasures
    ADD CONSTRAINT held_erasures_pkey PRIMARY KEY (approval_id, person);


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
-- Name: managers managers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.managers
    ADD CONSTRAINT managers_pkey PRIMARY KEY (person_id);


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
-- Name: secret_settings secret_settings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.secret_settings
    ADD CONSTRAINT secret_settings_pkey PRIMARY KEY (name);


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
-- Name: watched_proposals watched_proposals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.watched_proposals
    ADD CONSTRAINT watched_proposals_pkey PRIMARY KEY (approval_id);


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
-- Name: device_codes_expires_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX device_codes_expires_at ON public.device_codes USING btree (expires_at);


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


