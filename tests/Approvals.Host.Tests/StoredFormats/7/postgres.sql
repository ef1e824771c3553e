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
      CASE WHEN r.decided_at IS NOT NULL
        THEN (EXTRACT(EPOCH FROM coalesce(r.ready_at, r.decided_at) - r.created_at) * 1000 - r.paused_ms)::double precision END AS ms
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


--
-- Name: lock_freeze_revision(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.lock_freeze_revision() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
  PERFORM pg_advisory_xact_lock_shared('freezes'::regclass::oid::bigint);
  RETURN (SELECT coalesce(max(revision), 0) FROM freezes);
END $$;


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
    ready_at timestamp with time zone,
    paused_ms bigint DEFAULT 0 NOT NULL,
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
-- Name: freezes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.freezes (
    id uuid NOT NULL,
    revision bigint NOT NULL,
    reason text NOT NULL,
    policies text[],
    excepted text[] NOT NULL,
    starts_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone,
    created_by text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    lifted_at timestamp with time zone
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
-- Name: incomplete_restores; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.incomplete_restores (
    entry_hash text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone NOT NULL,
    last_position bigint NOT NULL,
    is_final boolean NOT NULL,
    needs_review boolean NOT NULL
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
-- Name: passkey_challenges; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.passkey_challenges (
    id uuid NOT NULL,
    state text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: passkeys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.passkeys (
    id text NOT NULL COLLATE pg_catalog."C",
    person_id uuid NOT NULL,
    name text NOT NULL,
    relying_party text NOT NULL,
    public_key text NOT NULL,
    sign_count bigint NOT NULL,
    transports text[] NOT NULL,
    is_backup_eligible boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone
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
-- Name: person_logins; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.person_logins (
    login text NOT NULL COLLATE pg_catalog."C",
    person_id uuid NOT NULL,
    added_at timestamp with time zone NOT NULL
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
-- Name: ready_requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ready_requests (
    approval_id uuid NOT NULL,
    freeze_id uuid,
    allowance_id uuid,
    shard smallint NOT NULL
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
-- Name: server_availability; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.server_availability (
    id smallint NOT NULL,
    available_since timestamp with time zone NOT NULL,
    CONSTRAINT server_availability_id_check CHECK ((id = 1))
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

INSERT INTO public.access_versions VALUES ('policies', 'fafebbee-3934-4b5b-91f5-bcdd8b333854');
INSERT INTO public.access_versions VALUES ('people', 'f4199f72-5058-484b-9e25-8a82c556d325');
INSERT INTO public.access_versions VALUES ('keys', '800991ed-0a2c-4f5c-a69c-33a005974fc4');
INSERT INTO public.access_versions VALUES ('sessions', 'cd615282-9218-44ea-ad4b-157d5fa7f2e7');


--
-- Data for Name: account_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account_changes VALUES ('01a2d042-d654-75ee-a988-41589c347899', 1, 'invited', '2027-01-01 07:59:30.936787+00', 'user:oliver', 2, '{group:local-team}', NULL);
INSERT INTO public.account_changes VALUES ('01a2d042-d654-75ee-a988-41589c347899', 2, 'activated', '2027-01-01 07:59:32.298913+00', 'user:local@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2d042-defe-7eb1-8451-2f97f8f77031', 1, 'invited', '2027-01-01 07:59:33.122716+00', 'user:oliver', 2, '{group:local-team}', NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', 1, 'invited', '2027-01-01 07:59:46.304739+00', 'user:oliver', 3, '{}', NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', 2, 'activated', '2027-01-01 07:59:46.819271+00', 'user:reporter@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', 3, 'edited', '2027-01-01 07:59:48.805971+00', 'user:oliver', 3, '{}', NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-2ed6-77d6-8c3f-0dabfc159139', 1, 'invited', '2027-01-01 07:59:53.565986+00', 'user:oliver', 2, '{}', NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-2ed6-77d6-8c3f-0dabfc159139', 2, 'activated', '2027-01-01 07:59:53.967251+00', 'user:passkey@example.com', NULL, NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2d043-2ed6-77d6-8c3f-0dabfc159139', 3, 'edited', '2027-01-01 07:59:54.463856+00', 'user:passkey@example.com', NULL, NULL, 'passkeyAdded');


--
-- Data for Name: admin_approval_uses; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_approval_uses VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', '2027-01-01 08:00:48.14925+00');


--
-- Data for Name: admin_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_log VALUES (1, '2027-01-01 07:59:00.107+00', 'settings.changed', 'service:approvals-server', 'settings:Auth', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth","before":null,"after":{"auth:apikeys:0:key":"(secret, version 1)","auth:jwt:signingkey":"(secret, version 1)"},"salt":"muxTiYnZaQaAcRJDy8wfPg=="}', '{"position":1,"type":"settings.changed","at":"2027-01-01T07:59:00.107Z","approvalId":null,"payloadHash":"575bcbdc236cabd6201898f41bfe38680259bf477f80e80c1b438a916d56956b"}', '0000000000000000000000000000000000000000000000000000000000000000', '28d8be08e5ae3b0a441cad6df03a28babaed81cef3047228f180e821726e027a');
INSERT INTO public.admin_log VALUES (2, '2027-01-01 07:59:00.107+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:ApiKeys', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:ApiKeys","before":null,"after":{"keys":[{"name":"service:ci","roles":["requester"],"groups":[],"embeds":false}]},"salt":"8oHKaxGD4aZdt4vS1l9XvA=="}', '{"position":2,"type":"settings.changed","at":"2027-01-01T07:59:00.107Z","approvalId":null,"payloadHash":"9d5ccf0589472ca94143d027394d65f65cbfac405ffb374df712412fe42dff7f"}', '28d8be08e5ae3b0a441cad6df03a28babaed81cef3047228f180e821726e027a', 'ad6615b04d2b40677a1bec26a3502e328ff0664c005bb4e70529476576db0d5b');
INSERT INTO public.admin_log VALUES (3, '2027-01-01 07:59:00.107+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":null,"after":{"channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 1)","channels:webhook:endpoints:gone:url":"(secret, version 1)","channels:webhook:endpoints:ok:url":"(secret, version 1)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"BintCUtFvZThvW1pgq/ZKg=="}', '{"position":3,"type":"settings.changed","at":"2027-01-01T07:59:00.107Z","approvalId":null,"payloadHash":"20ca40cfaecc400feecc6476dd6b87ec8d8f1175f139c8325c899865c0ed495d"}', 'ad6615b04d2b40677a1bec26a3502e328ff0664c005bb4e70529476576db0d5b', '95876ec018103e0fcdb17cbf85cfd6f3ad95a261937469d5e37c725942bc5e1c');
INSERT INTO public.admin_log VALUES (4, '2027-01-01 07:59:17.027+00', 'settings.changed', 'service:approvals-server', 'settings:Auth:Workloads', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Auth:Workloads","before":null,"after":{"workloads":[{"name":"service:shop-deploy","issuer":"https://token.actions.githubusercontent.com","audience":"https://approvals.example.com","claims":["repository_id=123456"],"sameRun":["run_id"],"initiator":"{actor}@example.com","jwksFile":"/tmp/approvals-record-91gmwe9n/jwks.json"}]},"salt":"cBcPjI7rpznmMxi/ifbpVQ=="}', '{"position":4,"type":"settings.changed","at":"2027-01-01T07:59:17.027Z","approvalId":null,"payloadHash":"142691ade966851179c8d9d7cdb8a43dc54dc2a3fea9464901617fc343968d28"}', '95876ec018103e0fcdb17cbf85cfd6f3ad95a261937469d5e37c725942bc5e1c', '40c45b340b794734a19dc00cb2c05a59fb6c4fc730855f7aa78bbc4414241252');
INSERT INTO public.admin_log VALUES (5, '2027-01-01 07:59:17.027+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 1)","channels:webhook:endpoints:gone:url":"(secret, version 1)","channels:webhook:endpoints:ok:url":"(secret, version 1)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:email:host":"127.0.0.1","channels:email:port":"57625","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 2)","channels:webhook:endpoints:gone:url":"(secret, version 2)","channels:webhook:endpoints:ok:url":"(secret, version 2)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"8/h7gnhA0j3ajm90hFKL/g=="}', '{"position":5,"type":"settings.changed","at":"2027-01-01T07:59:17.027Z","approvalId":null,"payloadHash":"6ab09d11c5b0125adef96bb828b722b87c7e802d793379284279d8c68d4979df"}', '40c45b340b794734a19dc00cb2c05a59fb6c4fc730855f7aa78bbc4414241252', '8ffb7f5e3f71e7d72da9d6c07368e7e297cdbd345789b0c7172b1c439c4b735a');
INSERT INTO public.admin_log VALUES (6, '2027-01-01 07:59:29.181+00', 'key.created', 'user:oliver', 'service:nightly', NULL, NULL, '{"actor":"user:oliver","subject":"service:nightly","before":null,"after":{"name":"nightly","roles":["requester"],"groups":["group:platform"],"expiresAt":null,"id":"01a2d042-cf46-7e13-b776-c82b205f361b","prefix":"ak_y1sNm"},"salt":"SFtn9jyR7ovy0J1GJ8dUvg=="}', '{"position":6,"type":"key.created","at":"2027-01-01T07:59:29.181Z","approvalId":null,"payloadHash":"8f22905afed9d64bae3d7bbe72c2dd6bbda4478aca7cc9cf37e0274f38b9dc8e"}', '8ffb7f5e3f71e7d72da9d6c07368e7e297cdbd345789b0c7172b1c439c4b735a', 'f74e45849ea8b285bf57bfe2913e08f6f8dc332b075c5f82b8ba80f5149c21fd');
INSERT INTO public.admin_log VALUES (7, '2027-01-01 07:59:30.037+00', 'policy.created', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"KTuPmt7w55KXGVavsi4SNg=="}', '{"position":7,"type":"policy.created","at":"2027-01-01T07:59:30.037Z","approvalId":null,"payloadHash":"ef53b1b7214fcfc4dbcabd0f2b01207ce8e5cebbb1485937e6e4ebcb042d1024"}', 'f74e45849ea8b285bf57bfe2913e08f6f8dc332b075c5f82b8ba80f5149c21fd', '1a9d63952195b55f36c799963965b6b9cad544aba492170d00885978818ea2c5');
INSERT INTO public.admin_log VALUES (8, '2027-01-01 07:59:30.438+00', 'policy.updated', 'user:oliver', 'policy:files', NULL, NULL, '{"actor":"user:oliver","subject":"policy:files","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"N8RfuAZV599f6JlwTIoxZw=="}', '{"position":8,"type":"policy.updated","at":"2027-01-01T07:59:30.438Z","approvalId":null,"payloadHash":"0006ee69c81ad9d71ad6b538e7cb43d50132c8e3676c4d51f5bd6e61ea728436"}', '1a9d63952195b55f36c799963965b6b9cad544aba492170d00885978818ea2c5', 'f4a743bb22644dd35c0fbf2cdace58b7feaeb6fa2dfe1c40533c9e69dd412c2e');
INSERT INTO public.admin_log VALUES (12, '2027-01-01 07:59:30.958+00', 'account.invited', 'user:oliver', 'user:local@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:local@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"4bDn9N1eU+SK/a+8o8B/Ng=="}', '{"position":12,"type":"account.invited","at":"2027-01-01T07:59:30.958Z","approvalId":null,"payloadHash":"3b8ff3224eab4b8c3d342bb42cfaa446133ad33d999a252675fa87035cf3d6a7"}', '1ce1360a258c6e4777b49e604f0808e6f5ed95327cccce0519318b9796004be0', 'a94612a0f716a083dc1f1ce2eb429a7e8626990934a3e93a041c52602bdbb674');
INSERT INTO public.admin_log VALUES (9, '2027-01-01 07:59:30.542+00', 'policy.created', 'user:oliver', 'policy:access', NULL, NULL, '{"actor":"user:oliver","subject":"policy:access","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"GEahMmI5Fw+t134+lU7rkw=="}', '{"position":9,"type":"policy.created","at":"2027-01-01T07:59:30.542Z","approvalId":null,"payloadHash":"3e1027b9ef940012e1ff3e15a5caed80942283046cdaa32275e0e9698df0731d"}', 'f4a743bb22644dd35c0fbf2cdace58b7feaeb6fa2dfe1c40533c9e69dd412c2e', 'f06bf7e1155f0dd0869e0bbce29775f9c7c0e41d5014a39bd2004bc43870f734');
INSERT INTO public.admin_log VALUES (10, '2027-01-01 07:59:30.636+00', 'policy.created', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"HEC3bo4BcYXzLG7HhIVToA=="}', '{"position":10,"type":"policy.created","at":"2027-01-01T07:59:30.636Z","approvalId":null,"payloadHash":"bf91a32cab48f66f5df676366321b5ea9bef1af9f5e5f11a713d52b945f58ad9"}', 'f06bf7e1155f0dd0869e0bbce29775f9c7c0e41d5014a39bd2004bc43870f734', '7074c8ef615762276226cfdd1642a6883a75885e09ad5bc818d091e20161f583');
INSERT INTO public.admin_log VALUES (11, '2027-01-01 07:59:30.719+00', 'policy.deleted', 'user:oliver', 'policy:retired', NULL, NULL, '{"actor":"user:oliver","subject":"policy:retired","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":null,"salt":"EG7kRmw0//+If+Owoq2WTA=="}', '{"position":11,"type":"policy.deleted","at":"2027-01-01T07:59:30.719Z","approvalId":null,"payloadHash":"e1a141aa782393a08ee860ae5a7a8eb3cd2282a88c9b17396adef1c4e299380e"}', '7074c8ef615762276226cfdd1642a6883a75885e09ad5bc818d091e20161f583', '1ce1360a258c6e4777b49e604f0808e6f5ed95327cccce0519318b9796004be0');
INSERT INTO public.admin_log VALUES (15, '2027-01-01 07:59:33.123+00', 'account.invited', 'user:oliver', 'user:invited@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:invited@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown"},"salt":"n+Vsz0MnQAqk2I1QK7Rr4Q=="}', '{"position":15,"type":"account.invited","at":"2027-01-01T07:59:33.123Z","approvalId":null,"payloadHash":"18762b039fd68c5d6924218247fc14e8a0d58cee2571d201fbfae279757762fd"}', 'b7d5672a8400ec536d305f54da036eef9f277c0efa88a4fde0496f1b012c0b2d', '5d3e6853feb2c4ab6666af64319880ea5914be6022ab19336c1dc634e801469a');
INSERT INTO public.admin_log VALUES (16, '2027-01-01 07:59:33.123+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:invited@example.com"},"salt":"HvrgxzoXzKoEorBrSsmzAg=="}', '{"position":16,"type":"group.member-added","at":"2027-01-01T07:59:33.123Z","approvalId":null,"payloadHash":"8b282cfc7241575e38e6a0898f6412cdcf8a30dd71ccf21242fb7291f8e67e92"}', '5d3e6853feb2c4ab6666af64319880ea5914be6022ab19336c1dc634e801469a', '9dc58cd12121046581c7783534e27aeaf6d4d2fd627d0383c64d0235c80563d0');
INSERT INTO public.admin_log VALUES (20, '2027-01-01 07:59:44.652+00', 'request.erased', 'user:oliver', 'request:01a2d043-0b75-7194-af71-74fe8768e125', NULL, '01a2d043-0b75-7194-af71-74fe8768e125:5:1798790384627', '{"actor":"user:oliver","subject":"request:01a2d043-0b75-7194-af71-74fe8768e125","before":{"erased":false},"after":{"erased":true},"salt":"V4zj+LzV5h7AW3tjkEO6uQ=="}', '{"position":20,"type":"request.erased","at":"2027-01-01T07:59:44.652Z","approvalId":null,"payloadHash":"cb743a3c4774f7727ba6b80aeb4199c2f9e662a159624839f206d940847b765a"}', '8d8502d7c15af5a71b705ff62146b32212394d3ee1f51f5bf6765f53bb7a9d69', '49fd252c3ae9938b5a653bdbb7e8943debb4f8c89f427aa206ad47f9c42b519a');
INSERT INTO public.admin_log VALUES (21, '2027-01-01 07:59:45.547+00', 'policy.created', 'user:oliver', 'policy:routed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:routed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Manager","rules":[{"from":["manager"],"min":null,"fallback":["user:carol@example.com"]}]},{"name":"Review","anyOf":[[{"from":["user:jürgen@example.com"],"min":null}],[{"from":["group:plat{/suffix}"],"min":2,"fallback":["group:platform"]}]]}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"wgiUVmlRCdspHg89+PeSMQ=="}', '{"position":21,"type":"policy.created","at":"2027-01-01T07:59:45.547Z","approvalId":null,"payloadHash":"ba36c52518dd7041fea33e2e99ceafb141ebd59fca2f24f5dd6f988d8305de54"}', '49fd252c3ae9938b5a653bdbb7e8943debb4f8c89f427aa206ad47f9c42b519a', '76c4c340650638ce5279dc5182f384d78dc4a55b4de5ffc1bd57217f51beb425');
INSERT INTO public.admin_log VALUES (22, '2027-01-01 07:59:45.702+00', 'policy.created', 'user:oliver', 'policy:shared', NULL, NULL, '{"actor":"user:oliver","subject":"policy:shared","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":null},{"from":["user:bob@example.com","user:carol@example.com"],"min":null,"when":{"path":"/area","op":"eq","value":"keys"}}],"shareVotes":true}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"hlkzLsC9nhqjEO4s1t01Kw=="}', '{"position":22,"type":"policy.created","at":"2027-01-01T07:59:45.702Z","approvalId":null,"payloadHash":"5bc58cdedbf2c37992095fe129b536765e44a5eb5a3eb0d74f8d78272f0c84ff"}', '76c4c340650638ce5279dc5182f384d78dc4a55b4de5ffc1bd57217f51beb425', 'fa7d847573fc98482b41cd017290e3e01b261d16e4044a00c999dd2637a00526');
INSERT INTO public.admin_log VALUES (13, '2027-01-01 07:59:30.958+00', 'group.member-added', 'user:oliver', 'group:local-team', NULL, NULL, '{"actor":"user:oliver","subject":"group:local-team","before":null,"after":{"member":"user:local@example.com"},"salt":"oIIgKsRKdm4yS/MjthrDdA=="}', '{"position":13,"type":"group.member-added","at":"2027-01-01T07:59:30.958Z","approvalId":null,"payloadHash":"97e57c1f4821e342b0f36be26311a4e8344a0ac39b220de1e4a346daaeb7c768"}', 'a94612a0f716a083dc1f1ce2eb429a7e8626990934a3e93a041c52602bdbb674', '59d925e501d9bf9c2b9018e8807b32735fbe43d1fe9ca7e2c6b2819e7b2ce4fb');
INSERT INTO public.admin_log VALUES (14, '2027-01-01 07:59:32.355+00', 'account.activated', 'user:local@example.com', 'user:local@example.com', NULL, NULL, '{"actor":"user:local@example.com","subject":"user:local@example.com","before":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true},"after":{"displayName":null,"roles":["approver"],"groups":["group:local-team"],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"Kzk7p573zhRFJuvFkk/7dA=="}', '{"position":14,"type":"account.activated","at":"2027-01-01T07:59:32.355Z","approvalId":null,"payloadHash":"f310539fb3f1ab6328ad463ad3cee6dedacbe08115a3ee45714ba0e8410bdd6f"}', '59d925e501d9bf9c2b9018e8807b32735fbe43d1fe9ca7e2c6b2819e7b2ce4fb', 'b7d5672a8400ec536d305f54da036eef9f277c0efa88a4fde0496f1b012c0b2d');
INSERT INTO public.admin_log VALUES (17, '2027-01-01 07:59:41.782+00', 'request.overridden', 'user:oliver', 'request:01a2d043-0063-7ee3-9821-9fe30efcd230', NULL, '01a2d043-0063-7ee3-9821-9fe30efcd230:2:1798790381741', '{"actor":"user:oliver","subject":"request:01a2d043-0063-7ee3-9821-9fe30efcd230","before":{"status":"pending"},"after":{"status":"approved"},"salt":"hwXSvx5BiHL4Teh1P0GC8Q=="}', '{"position":17,"type":"request.overridden","at":"2027-01-01T07:59:41.782Z","approvalId":null,"payloadHash":"e25b7d491848b1efcc61e2f09b77347105916bebfdcb79bb3806ebe42dde4169"}', '9dc58cd12121046581c7783534e27aeaf6d4d2fd627d0383c64d0235c80563d0', '3393dca6b8d5f2f34bd221f59092cff7eadb797990e659d327e68848b8fc6c70');
INSERT INTO public.admin_log VALUES (18, '2027-01-01 07:59:41.963+00', 'request.overridden', 'user:oliver', 'request:01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', NULL, '01a2d043-010d-7eb8-b7dc-7bbcdf2f69da:2:1798790381857', '{"actor":"user:oliver","subject":"request:01a2d043-010d-7eb8-b7dc-7bbcdf2f69da","before":{"status":"pending"},"after":{"status":"rejected"},"salt":"nid0DswXrJjgMHHqhWPJng=="}', '{"position":18,"type":"request.overridden","at":"2027-01-01T07:59:41.963Z","approvalId":null,"payloadHash":"c7bc9c2aff8e276cd9b4a4d26083ffd8243637c6410a61242b9d6e449a8bf322"}', '3393dca6b8d5f2f34bd221f59092cff7eadb797990e659d327e68848b8fc6c70', '852c030764c773d71161b633f3c8908483ebc7905f39050bd1604fbd586baf9b');
INSERT INTO public.admin_log VALUES (19, '2027-01-01 07:59:43.524+00', 'request.erased', 'user:oliver', 'request:01a2d043-0653-73c6-b810-8d912b584deb', NULL, '01a2d043-0653-73c6-b810-8d912b584deb:4:1798790383479', '{"actor":"user:oliver","subject":"request:01a2d043-0653-73c6-b810-8d912b584deb","before":{"erased":false},"after":{"erased":true},"salt":"8pbaS+ndTwEd7Ou+XkOOkw=="}', '{"position":19,"type":"request.erased","at":"2027-01-01T07:59:43.524Z","approvalId":null,"payloadHash":"c1df90c7735f0657047113cf406bb8b95c9092accb32c0319a17d8f8ce192b3c"}', '852c030764c773d71161b633f3c8908483ebc7905f39050bd1604fbd586baf9b', '8d8502d7c15af5a71b705ff62146b32212394d3ee1f51f5bf6765f53bb7a9d69');
INSERT INTO public.admin_log VALUES (23, '2027-01-01 07:59:45.921+00', 'policy.created', 'user:oliver', 'policy:commands', NULL, NULL, '{"actor":"user:oliver","subject":"policy:commands","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null,"examples":[{"name":"Status","context":{"command":"git status"},"expect":{"status":"approved"}}]},"salt":"sKRuT1ITDq2SfdjtQ1xrmw=="}', '{"position":23,"type":"policy.created","at":"2027-01-01T07:59:45.921Z","approvalId":null,"payloadHash":"c429a2efd73130a1c228fb1a40730ce3bd75662dc064c44990ffd1354ac35f7f"}', 'fa7d847573fc98482b41cd017290e3e01b261d16e4044a00c999dd2637a00526', '1f5e4f4692b40bc062c1b6fac7a67d88a7a341ed2d6f925ce00930523dd27dc7');
INSERT INTO public.admin_log VALUES (26, '2027-01-01 07:59:46.824+00', 'account.activated', 'user:reporter@example.com', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:reporter@example.com","subject":"user:reporter@example.com","before":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true},"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"nJ9Om3aYElD2kbz0fOuoVg=="}', '{"position":26,"type":"account.activated","at":"2027-01-01T07:59:46.824Z","approvalId":null,"payloadHash":"38e92d7f333c76d651576b0313cf3caebd689661cc324b81d6f4734564064a62"}', '3f210d8346beaa2364ac03e0cd7cc39c8c5cc786fbfecc6c73ddcc38d66c325c', '4f2f4fe3e3713cdf5cfac120ddd3fbc48791c6b2730a519842ebd9a19cb88002');
INSERT INTO public.admin_log VALUES (28, '2027-01-01 07:59:51.711+00', 'request.overridden', 'user:oliver', 'request:01a2d043-275a-7fab-ac97-7afcd5636054', NULL, '01a2d043-275a-7fab-ac97-7afcd5636054:2:1798790391685', '{"actor":"user:oliver","subject":"request:01a2d043-275a-7fab-ac97-7afcd5636054","before":{"status":"pending"},"after":{"status":"approved"},"salt":"d+9fIDX5itdd4xNi7//FhA=="}', '{"position":28,"type":"request.overridden","at":"2027-01-01T07:59:51.711Z","approvalId":null,"payloadHash":"d42c183c0634bc9fd53dd98e7a3b802cd372c361b26f8e8f3bea8ea2b7e590aa"}', 'c6feaea77a7c006c80787fc37dc6ea0c25d742c3eabdcb55648382db3eb0faf9', 'e5b993b329afa71a3bd07927fb7d84f845079fb89cea16c3c3290de2cf092874');
INSERT INTO public.admin_log VALUES (29, '2027-01-01 07:59:52.532+00', 'person.signed-out', 'user:oliver', 'user:(erased 004652f3)', NULL, '6de4a7d2238242df8fcfda12e56f39c2', '{"actor":"user:oliver","subject":"user:(erased 004652f3)","before":null,"after":null,"salt":"OgjFaz85xpE3D3BsOapFqw=="}', '{"position":29,"type":"person.signed-out","at":"2027-01-01T07:59:52.532Z","approvalId":null,"payloadHash":"88ce68323a76dc8d6eb7ad7525b8ca4a8083cf3481938635cf0377e950562e25"}', 'e5b993b329afa71a3bd07927fb7d84f845079fb89cea16c3c3290de2cf092874', '00b5e48202406bfb2f751502e20ded9749f38496f28c76556d8718400149d65a');
INSERT INTO public.admin_log VALUES (40, '2027-01-01 07:59:55.126+00', 'freeze.started', 'user:oliver', 'freeze:01a2d043-34b9-7e8a-b1de-8376c6987852', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-34b9-7e8a-b1de-8376c6987852","before":null,"after":{"reason":"Lifted","from":"2027-01-01T07:59:55.096Z","policies":["frozen-1"]},"salt":"V5v/76Sj4Jv4upVFaiYdMw=="}', '{"position":40,"type":"freeze.started","at":"2027-01-01T07:59:55.126Z","approvalId":null,"payloadHash":"59b500d463a40df6098f1ca07c7404e8b9d2673a0653b40678e973dbd62f2894"}', 'ea050a9e9bbfbc30778f26aedf0577df09dd1fcee880e0cc2362e38086829417', '52a76024c686bd13a55e8fc226a43b3de67e5ca072865fe9613b9c9a298a785f');
INSERT INTO public.admin_log VALUES (41, '2027-01-01 07:59:55.346+00', 'freeze.lifted', 'user:oliver', 'freeze:01a2d043-34b9-7e8a-b1de-8376c6987852', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-34b9-7e8a-b1de-8376c6987852","before":{"reason":"Lifted","from":"2027-01-01T07:59:55.096Z","policies":["frozen-1"]},"after":null,"salt":"vaLoD5RMCtItCn+i1l5DVg=="}', '{"position":41,"type":"freeze.lifted","at":"2027-01-01T07:59:55.346Z","approvalId":null,"payloadHash":"f36b6315b682c1df8eb8115fb60870cfe8642b2c587d846664b142d2d17eceff"}', '52a76024c686bd13a55e8fc226a43b3de67e5ca072865fe9613b9c9a298a785f', '447a593948e9abf17b3807d9234403528a71e8aa451907d35a9540c93f5f8a13');
INSERT INTO public.admin_log VALUES (24, '2027-01-01 07:59:46.049+00', 'policy.created', 'user:oliver', 'policy:timed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:timed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":172800000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"B/U7lhUZtXPVmFI33nT8kg=="}', '{"position":24,"type":"policy.created","at":"2027-01-01T07:59:46.049Z","approvalId":null,"payloadHash":"368c5a32a6e5d4e0cd8b0367e2832c009e7c4adaf1cfc2e660e7b4fee7df502a"}', '1f5e4f4692b40bc062c1b6fac7a67d88a7a341ed2d6f925ce00930523dd27dc7', 'c5f549e2a17a0ef6c57763bfb6fd679f175b74aa58b6b1de463f03999a050c98');
INSERT INTO public.admin_log VALUES (25, '2027-01-01 07:59:46.307+00', 'account.invited', 'user:oliver', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:reporter@example.com","before":null,"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"link":"shown"},"salt":"I84pTfoR99UiXB3DBf55yA=="}', '{"position":25,"type":"account.invited","at":"2027-01-01T07:59:46.307Z","approvalId":null,"payloadHash":"408d586b730007c5c0ab30f5b69f306f5fe6829972660d36f5e5b353005241f9"}', 'c5f549e2a17a0ef6c57763bfb6fd679f175b74aa58b6b1de463f03999a050c98', '3f210d8346beaa2364ac03e0cd7cc39c8c5cc786fbfecc6c73ddcc38d66c325c');
INSERT INTO public.admin_log VALUES (27, '2027-01-01 07:59:48.812+00', 'account.updated', 'user:oliver', 'user:reporter@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:reporter@example.com","before":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true},"after":{"displayName":null,"roles":["approver","requester"],"groups":[],"active":true,"manager":"user:local@example.com"},"salt":"H9hF3eaXo+xS/Or3/A8z3Q=="}', '{"position":27,"type":"account.updated","at":"2027-01-01T07:59:48.812Z","approvalId":null,"payloadHash":"d1e2ad3e3b19f4efa7b6423a6a5c4a01594317623f8bc69f03cec83bb2c03240"}', '4f2f4fe3e3713cdf5cfac120ddd3fbc48791c6b2730a519842ebd9a19cb88002', 'c6feaea77a7c006c80787fc37dc6ea0c25d742c3eabdcb55648382db3eb0faf9');
INSERT INTO public.admin_log VALUES (30, '2027-01-01 07:59:52.868+00', 'person.erased', 'user:oliver', 'user:(erased 004652f3)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased 004652f3)","before":null,"after":{"reason":"Asked for","complete":false},"salt":"ydRJyd7jgR9c5g+3l0IaPw=="}', '{"position":30,"type":"person.erased","at":"2027-01-01T07:59:52.868Z","approvalId":null,"payloadHash":"8b92b437061d11982b71bc40ae535eb9710e3be5b47fefd37b626470d3b94ab1","erased":{"29":"090c513fdc6fbd1f7f2bbed2e218e5af04692a2c9f617286e876345a7862ccc6"}}', '00b5e48202406bfb2f751502e20ded9749f38496f28c76556d8718400149d65a', 'dbf8d0165749705655ea1233b16ff342ddcb11a8e3227c91e460046e3ca8e84b');
INSERT INTO public.admin_log VALUES (31, '2027-01-01 07:59:53.307+00', 'person.erased', 'user:oliver', 'user:(erased 004652f3)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased 004652f3)","before":null,"after":{"reason":"Asked for","requests":1,"complete":true},"salt":"1Q9K5fsB7t/zYZReOUeUVw=="}', '{"position":31,"type":"person.erased","at":"2027-01-01T07:59:53.307Z","approvalId":null,"payloadHash":"385d7b876cddd593ab0701331f9eb04db9239bf11367284486a9648c594f9f4b","erased":{}}', 'dbf8d0165749705655ea1233b16ff342ddcb11a8e3227c91e460046e3ca8e84b', '69cb48e1601dea89e8bc77184c47a108fe1341f01c49f53d16e2011c5df12f49');
INSERT INTO public.admin_log VALUES (32, '2027-01-01 07:59:53.566+00', 'account.invited', 'user:oliver', 'user:passkey@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:passkey@example.com","before":null,"after":{"displayName":null,"roles":["approver"],"groups":[],"active":true,"link":"shown"},"salt":"5VuKwDxJ9QfDWizKMuqUxA=="}', '{"position":32,"type":"account.invited","at":"2027-01-01T07:59:53.566Z","approvalId":null,"payloadHash":"aa6ffb3424042a8155b95d97a2e40c56110402b839baca04704d82f35694bbc2"}', '69cb48e1601dea89e8bc77184c47a108fe1341f01c49f53d16e2011c5df12f49', '9ed5bc576448218429f41f1e2aca18d258cdd7dd659c3b2d843d36bd406c5cf0');
INSERT INTO public.admin_log VALUES (34, '2027-01-01 07:59:54.464+00', 'passkey.added', 'user:passkey@example.com', 'user:passkey@example.com', NULL, '2a019526c2394c81a0df02d64b4a81bf', '{"actor":"user:passkey@example.com","subject":"user:passkey@example.com","before":{"passkeys":0},"after":{"passkeys":1},"salt":"eqzGE8OvXMdRlkJy5p7xgA=="}', '{"position":34,"type":"passkey.added","at":"2027-01-01T07:59:54.464Z","approvalId":null,"payloadHash":"9bd9aabc725c8fb72664aa7e2512254a5194db23fa925b5b906943e0776f42ea"}', 'b41bd696eb4aee4106c2376f50995eca7e9e87e90e7226d23148c876cab8faf8', '9770be4f0d18eec8898c93e7275fba853e31f958f9136866cfeadaadbf577ab8');
INSERT INTO public.admin_log VALUES (35, '2027-01-01 07:59:54.694+00', 'person.updated', 'user:oliver', 'user:bob@example.com', NULL, NULL, '{"actor":"user:oliver","subject":"user:bob@example.com","before":{"logins":[]},"after":{"logins":["bob-on-github"]},"salt":"ReJUn5uzLn7J4Bjpg365IA=="}', '{"position":35,"type":"person.updated","at":"2027-01-01T07:59:54.694Z","approvalId":null,"payloadHash":"51f8043036b5e7533538de87a2a663bbf161c17380ff147c9afe5aa489ed923a"}', '9770be4f0d18eec8898c93e7275fba853e31f958f9136866cfeadaadbf577ab8', '64c8c808b85e0a5e689d531a97bd6d447974332c739d3c513c5764b23b61b08c');
INSERT INTO public.admin_log VALUES (39, '2027-01-01 07:59:55.026+00', 'policy.created', 'user:oliver', 'policy:frozen-1', NULL, NULL, '{"actor":"user:oliver","subject":"policy:frozen-1","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"sFxfGZFUj2m1nGLEwUSSeA=="}', '{"position":39,"type":"policy.created","at":"2027-01-01T07:59:55.026Z","approvalId":null,"payloadHash":"b299d4534ac1ca37be638815465ddc232e63f6215741f3a170c7b4cf178dd3da"}', '859f0ac6c1d97cefc2f8c03d13318a14c4feaa9b9c0ad624453d331d8758de44', 'ea050a9e9bbfbc30778f26aedf0577df09dd1fcee880e0cc2362e38086829417');
INSERT INTO public.admin_log VALUES (42, '2027-01-01 07:59:55.448+00', 'freeze.started', 'user:oliver', 'freeze:01a2d043-3625-72c2-88f0-75a81a585811', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-3625-72c2-88f0-75a81a585811","before":null,"after":{"reason":"Replaced","from":"2027-01-01T07:59:55.437Z","policies":["frozen-1"]},"salt":"TuZU4BeMS3tpXK/gidIn3g=="}', '{"position":42,"type":"freeze.started","at":"2027-01-01T07:59:55.448Z","approvalId":null,"payloadHash":"1e7ee864930cbb07e7f7d0184830d8f9770cfad84c607709415f751592d9e8d6"}', '447a593948e9abf17b3807d9234403528a71e8aa451907d35a9540c93f5f8a13', '5cd1a04f83c9a34fe410d2b392b380191d5c343179a4a9b393abe900b1dff0dc');
INSERT INTO public.admin_log VALUES (46, '2027-01-01 07:59:56.015+00', 'request.exempted', 'user:oliver', 'request:01a2d043-37f4-71ee-9c0b-0aed1140341a', NULL, '01a2d043-37f4-71ee-9c0b-0aed1140341a:2:1798790395980', '{"actor":"user:oliver","subject":"request:01a2d043-37f4-71ee-9c0b-0aed1140341a","before":{"exemptFromFreezes":[]},"after":{"exemptFromFreezes":["01a2d043-3695-76c0-ae3a-23f04167ffa3"]},"salt":"VKqO9Ki8zYsep10edjmSGA=="}', '{"position":46,"type":"request.exempted","at":"2027-01-01T07:59:56.015Z","approvalId":null,"payloadHash":"e0dc3ba6eafcb2f3954bf58e4ecf52deffce4e522612fadcfca5fbfcf2fe2f4f"}', 'c87ed6d5b111909a6a55db33bc8ea5e49dda8fbc1257445d7820b9770c583053', '157b9eaba582b78d82255db9609f68e683927658f9772018310eb11824f64714');
INSERT INTO public.admin_log VALUES (33, '2027-01-01 07:59:53.969+00', 'account.activated', 'user:passkey@example.com', 'user:passkey@example.com', NULL, NULL, '{"actor":"user:passkey@example.com","subject":"user:passkey@example.com","before":{"displayName":null,"roles":["approver"],"groups":[],"active":true},"after":{"displayName":null,"roles":["approver"],"groups":[],"active":true,"link":"shown","issuedBy":"user:oliver"},"salt":"NLAEO6Sc8/e1D1OP7pD/EQ=="}', '{"position":33,"type":"account.activated","at":"2027-01-01T07:59:53.969Z","approvalId":null,"payloadHash":"c6e356e08c600dcb9965405b390d3111f91b065105d56856e816daa6df5e66f0"}', '9ed5bc576448218429f41f1e2aca18d258cdd7dd659c3b2d843d36bd406c5cf0', 'b41bd696eb4aee4106c2376f50995eca7e9e87e90e7226d23148c876cab8faf8');
INSERT INTO public.admin_log VALUES (45, '2027-01-01 07:59:55.745+00', 'freeze.started', 'user:oliver', 'freeze:01a2d043-3751-7341-b7c6-c3d44fbfe6b7', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-3751-7341-b7c6-c3d44fbfe6b7","before":null,"after":{"reason":"Planned","from":"2027-01-31T07:59:55.000Z","until":"2027-02-01T07:59:55.000Z","policies":["frozen-1"]},"salt":"/aibsY6izYUwS+3HU105xw=="}', '{"position":45,"type":"freeze.started","at":"2027-01-01T07:59:55.745Z","approvalId":null,"payloadHash":"17355c448a615a30ca0037910ab2adca7b6e685d1220964e30d2749d8043d4bf"}', '41b037e38b319e45ebefe57c8704ded1cb533b4c4c42778cfd8b3cc993d6d47a', 'c87ed6d5b111909a6a55db33bc8ea5e49dda8fbc1257445d7820b9770c583053');
INSERT INTO public.admin_log VALUES (48, '2027-01-01 07:59:58.661+00', 'policy.created', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"ZjmXfm2P792cA3qId8MoFQ=="}', '{"position":48,"type":"policy.created","at":"2027-01-01T07:59:58.661Z","approvalId":null,"payloadHash":"b734fae9c61dfcd4bbdb0a10c525207df0552e360ffaa54a763d34406f86fbcd"}', 'd7bfe375166d4d6f2e5590d42f21677f8418f08906d0b0a58ca3480652d5b255', 'd928a3890046ab90505de75c2aa4a4282594b80be2fcf16693dcfd17a4b0ffdb');
INSERT INTO public.admin_log VALUES (36, '2027-01-01 07:59:54.749+00', 'policy.created', 'user:oliver', 'policy:expense', NULL, NULL, '{"actor":"user:oliver","subject":"policy:expense","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"everyone":true,"timeZone":"Europe/Berlin","audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"cost","label":null,"type":"money","pattern":null,"choices":null,"required":null,"default":null,"currency":"EUR"},{"name":"due","label":null,"type":"date","pattern":null,"choices":null,"required":null,"default":null},{"name":"offer","label":null,"type":"link","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"all":[{"fact":"/time/hour","op":"ge","value":9},{"fact":"/initiator/groups","op":"contains","value":"group:platform"},{"path":"/due","op":"lt","value":"2027-06-01"}]},"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"DMpqvZ/7DQ1VB+QuWFglMA=="}', '{"position":36,"type":"policy.created","at":"2027-01-01T07:59:54.749Z","approvalId":null,"payloadHash":"de547008b4f443c6a1d47a20bf2061cf9ad5714b4e9fead75e49b0484bea4bb9"}', '64c8c808b85e0a5e689d531a97bd6d447974332c739d3c513c5764b23b61b08c', '1742dd650cb7754e3f698f2bfbe1d555f0ddea22938806106ea9e52d874e0041');
INSERT INTO public.admin_log VALUES (37, '2027-01-01 07:59:54.85+00', 'policy.created', 'user:oliver', 'policy:sensitive', NULL, NULL, '{"actor":"user:oliver","subject":"policy:sensitive","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"maxSignInAgeMs":600000,"approvers":["user:passkey@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"Iy284uQmrALaDb/cr/mk/w=="}', '{"position":37,"type":"policy.created","at":"2027-01-01T07:59:54.850Z","approvalId":null,"payloadHash":"6f7724a372f22a18bee85df02d95c0a9ce38728d63327a223afe7349fa9e5186"}', '1742dd650cb7754e3f698f2bfbe1d555f0ddea22938806106ea9e52d874e0041', 'ac8b13f92f142942484b753a02347afc416b9752acb23e068b4e7173faed924d');
INSERT INTO public.admin_log VALUES (38, '2027-01-01 07:59:54.898+00', 'policy.created', 'user:oliver', 'policy:silent', NULL, NULL, '{"actor":"user:oliver","subject":"policy:silent","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":2000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":86400000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"ZYf7KGZinYdshToUtU5pWg=="}', '{"position":38,"type":"policy.created","at":"2027-01-01T07:59:54.898Z","approvalId":null,"payloadHash":"5df9fec2eb76c5ffdf5963f89beb622dca4e63a5f043b29cf7e415e52aee95b5"}', 'ac8b13f92f142942484b753a02347afc416b9752acb23e068b4e7173faed924d', '859f0ac6c1d97cefc2f8c03d13318a14c4feaa9b9c0ad624453d331d8758de44');
INSERT INTO public.admin_log VALUES (43, '2027-01-01 07:59:55.556+00', 'freeze.started', 'user:oliver', 'freeze:01a2d043-3695-76c0-ae3a-23f04167ffa3', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-3695-76c0-ae3a-23f04167ffa3","before":null,"after":{"reason":"Incident","from":"2027-01-01T07:59:55.545Z","policies":["frozen-1"]},"salt":"WOlMHkIfHoHCa4T7m9fqrQ=="}', '{"position":43,"type":"freeze.started","at":"2027-01-01T07:59:55.556Z","approvalId":null,"payloadHash":"a51270391c1e1bf3000cc5ceb134e6fbbcaeaa258034aa32bc7d5c1155fe6146"}', '5cd1a04f83c9a34fe410d2b392b380191d5c343179a4a9b393abe900b1dff0dc', 'e1700058d6b08c6758ac8a959448ad4a6b15c76b933de2af263bedf5b9a02923');
INSERT INTO public.admin_log VALUES (47, '2027-01-01 07:59:56.115+00', 'request.overridden', 'user:oliver', 'request:01a2d043-3885-74d8-9ac9-b026ba5bd060', NULL, '01a2d043-3885-74d8-9ac9-b026ba5bd060:2:1798790396082', '{"actor":"user:oliver","subject":"request:01a2d043-3885-74d8-9ac9-b026ba5bd060","before":{"status":"pending"},"after":{"status":"approved"},"salt":"Ej+dRq7Itod1ZhD8kM6/9g=="}', '{"position":47,"type":"request.overridden","at":"2027-01-01T07:59:56.115Z","approvalId":null,"payloadHash":"3ce8e6633cb1f9ab537b810d9bf947df3cc5a6f313a760660ea57c51897a620a"}', '157b9eaba582b78d82255db9609f68e683927658f9772018310eb11824f64714', 'd7bfe375166d4d6f2e5590d42f21677f8418f08906d0b0a58ca3480652d5b255');
INSERT INTO public.admin_log VALUES (44, '2027-01-01 07:59:55.586+00', 'freeze.lifted', 'user:oliver', 'freeze:01a2d043-3625-72c2-88f0-75a81a585811', NULL, NULL, '{"actor":"user:oliver","subject":"freeze:01a2d043-3625-72c2-88f0-75a81a585811","before":{"reason":"Replaced","from":"2027-01-01T07:59:55.437Z","policies":["frozen-1"]},"after":null,"salt":"usC7y/C8Vbi6cTnWYUczrw=="}', '{"position":44,"type":"freeze.lifted","at":"2027-01-01T07:59:55.586Z","approvalId":null,"payloadHash":"08bcc7ea35961778b0f2e9af99e62a46fc6d9f19f522b07a5f2e92f16ad6f903"}', 'e1700058d6b08c6758ac8a959448ad4a6b15c76b933de2af263bedf5b9a02923', '41b037e38b319e45ebefe57c8704ded1cb533b4c4c42778cfd8b3cc993d6d47a');
INSERT INTO public.admin_log VALUES (49, '2027-01-01 07:59:58.719+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"WJQxIjfMKXaJ4mvBOSGxWw=="}', '{"position":49,"type":"policy.updated","at":"2027-01-01T07:59:58.719Z","approvalId":null,"payloadHash":"6f5663553f15871fbbffe2dca1680d53d8887a64d484c7557419bb3c3943a08e"}', 'd928a3890046ab90505de75c2aa4a4282594b80be2fcf16693dcfd17a4b0ffdb', 'a1624acac1c9e81c5ea3b187eccf1a9b115a1e3739aec6f5256ce32907b40c63');
INSERT INTO public.admin_log VALUES (50, '2027-01-01 07:59:58.756+00', 'policy.updated', 'user:oliver', 'policy:noticed', NULL, NULL, '{"actor":"user:oliver","subject":"policy:noticed","before":{"name":null,"version":2,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"after":{"name":null,"version":3,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"3U7YvLfJ1RBdadNyWc/nsA=="}', '{"position":50,"type":"policy.updated","at":"2027-01-01T07:59:58.756Z","approvalId":null,"payloadHash":"146ae38cce4410b1379996adf9d95b8da8f09e3f636065232df6dc1c39b6031c"}', 'a1624acac1c9e81c5ea3b187eccf1a9b115a1e3739aec6f5256ce32907b40c63', '37cf0baaac13158bf1dff251208198a59a5b9b6e4fc842eec56eb97708154539');
INSERT INTO public.admin_log VALUES (51, '2027-01-01 08:00:11.203+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:default":"in-app","channels:email:host":"127.0.0.1","channels:email:port":"57625","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 2)","channels:webhook:endpoints:gone:url":"(secret, version 2)","channels:webhook:endpoints:ok:url":"(secret, version 2)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 3)","channels:webhook:endpoints:gone:url":"(secret, version 3)","channels:webhook:endpoints:ok:url":"(secret, version 3)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"UKdJ2rSBIddZTC6Wt330wQ=="}', '{"position":51,"type":"settings.changed","at":"2027-01-01T08:00:11.203Z","approvalId":null,"payloadHash":"e035001e796c131d1d204cacc650e5fb406a4d2856aaa7d8d8c56b9b0ea4c1e1"}', '37cf0baaac13158bf1dff251208198a59a5b9b6e4fc842eec56eb97708154539', '2c1a24a8090b24d24eb6bd81356925752cc44e082a8962d1a81fb7e482a43b81');
INSERT INTO public.admin_log VALUES (52, '2027-01-01 08:00:11.203+00', 'settings.changed', 'service:approvals-server', 'settings:Retention', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Retention","before":null,"after":{"retention:minimum":"365d"},"salt":"twcoZdO4LCwwmKKrnXFxsA=="}', '{"position":52,"type":"settings.changed","at":"2027-01-01T08:00:11.203Z","approvalId":null,"payloadHash":"9b185e2132e59e2b54eecb12aa8366842b393df39d3cf407e4b2a1838f2e9682"}', '2c1a24a8090b24d24eb6bd81356925752cc44e082a8962d1a81fb7e482a43b81', '61a57e74fd2f9d16ea4d2a2b708eb6b781a869506d2ef5209ea66174d98356a1');
INSERT INTO public.admin_log VALUES (54, '2027-01-01 08:00:23.913+00', 'person.erased', 'user:oliver', 'user:(erased b2746ea6)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased b2746ea6)","before":null,"after":{"reason":"Asked for","complete":false},"salt":"ccAZtbAMfyo95CC5fYg6YA=="}', '{"position":54,"type":"person.erased","at":"2027-01-01T08:00:23.913Z","approvalId":null,"payloadHash":"bfa79976c399c3897bb94f0a458e815b57d5bcad292d72be330b8a820ffcad59","erased":{"53":"e815ef472dced2daa3cc97abd6a78fb2e00de9634bc20447408d1346092b9f00"}}', '910a61b1cd95951a685a29d018938c4fc03b9d97242f06d52446d3f622d04653', '2cf47fcc134f8b618bb04eff81d08d3597fc98e279544fb58f535a7780fb60ca');
INSERT INTO public.admin_log VALUES (53, '2027-01-01 08:00:23.476+00', 'person.signed-out', 'user:oliver', 'user:(erased b2746ea6)', NULL, '3bf9b32148da44aebc196ec7605650b2', '{"actor":"user:oliver","subject":"user:(erased b2746ea6)","before":null,"after":null,"salt":"cYFhxXP/OqOEdAGrLoQD7w=="}', '{"position":53,"type":"person.signed-out","at":"2027-01-01T08:00:23.476Z","approvalId":null,"payloadHash":"b66a3dcfe2862faa031f3501354f3cc12ba91dcfea40a1f3961de41336059e77"}', '61a57e74fd2f9d16ea4d2a2b708eb6b781a869506d2ef5209ea66174d98356a1', '910a61b1cd95951a685a29d018938c4fc03b9d97242f06d52446d3f622d04653');
INSERT INTO public.admin_log VALUES (55, '2027-01-01 08:00:24.102+00', 'person.erased', 'user:oliver', 'user:(erased b2746ea6)', NULL, NULL, '{"actor":"user:oliver","subject":"user:(erased b2746ea6)","before":null,"after":{"reason":"Asked for","requests":0,"complete":true},"salt":"O5RNEJxkAwzmu3Es8tHSOg=="}', '{"position":55,"type":"person.erased","at":"2027-01-01T08:00:24.102Z","approvalId":null,"payloadHash":"467e49a2e3f5fa4cf33ec942f2a9cdcb7fa449a5582913fc0de6ab080adee7e8","erased":{}}', '2cf47fcc134f8b618bb04eff81d08d3597fc98e279544fb58f535a7780fb60ca', 'd75349a584f25794cbd03950337bf40382738a8ec6d1534392cd3567f737a21d');
INSERT INTO public.admin_log VALUES (56, '2027-01-01 08:00:30.068+00', 'settings.changed', 'service:approvals-server', 'settings:Approvals:Admin', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Approvals:Admin","before":null,"after":{"approvals:admin:approvers:0":"user:carol@example.com"},"salt":"Nz57ExAC3UE5gKs6EYO7Iw=="}', '{"position":56,"type":"settings.changed","at":"2027-01-01T08:00:30.068Z","approvalId":null,"payloadHash":"3d242c29e407e96500d5b75c4bb6336f7375dfb6fafee971ec443fa51eeb1331"}', 'd75349a584f25794cbd03950337bf40382738a8ec6d1534392cd3567f737a21d', '9d13396b78ce8cba493f6a5431f2497bb78f68e76bc755c9f8ca179a6f04e6e6');
INSERT INTO public.admin_log VALUES (57, '2027-01-01 08:00:30.068+00', 'settings.changed', 'service:approvals-server', 'settings:Channels', NULL, NULL, '{"actor":"service:approvals-server","subject":"settings:Channels","before":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 3)","channels:webhook:endpoints:gone:url":"(secret, version 3)","channels:webhook:endpoints:ok:url":"(secret, version 3)","channels:webhook:signingsecret":"(secret, version 1)"},"after":{"channels:default":"in-app","channels:webhook:allowprivatenetworks":"true","channels:webhook:endpoints:busy:url":"(secret, version 4)","channels:webhook:endpoints:gone:url":"(secret, version 4)","channels:webhook:endpoints:ok:url":"(secret, version 4)","channels:webhook:signingsecret":"(secret, version 1)"},"salt":"ojRmfCwevMt1pwiacaON4Q=="}', '{"position":57,"type":"settings.changed","at":"2027-01-01T08:00:30.068Z","approvalId":null,"payloadHash":"a92f5c8f29c9f216cce325ad231265c09a4e6cb4d8d1d32ce1eea9e6d8053bc0"}', '9d13396b78ce8cba493f6a5431f2497bb78f68e76bc755c9f8ca179a6f04e6e6', '63b6e28914eaf56c7bd671f790150dde8d18ea12d773532c1e71235cdeadf7c7');
INSERT INTO public.admin_log VALUES (58, '2027-01-01 08:00:48.154+00', 'policy.created', 'user:oliver', 'policy:applied', '01a2d043-fc0f-75bc-8de6-ff8b674b71d0', NULL, '{"actor":"user:oliver","subject":"policy:applied","before":null,"after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"salt":"QSog7GUcS10BcOOLdToS4Q=="}', '{"position":58,"type":"policy.created","at":"2027-01-01T08:00:48.154Z","approvalId":"01a2d043-fc0f-75bc-8de6-ff8b674b71d0","payloadHash":"5857d4b77774a887417e090b40fd1cd61ed027a909924ee4132656864cb85fef"}', '63b6e28914eaf56c7bd671f790150dde8d18ea12d773532c1e71235cdeadf7c7', 'f84cc8e4d488b621173922b1ea106836aed7e53ca7cadcbf76f458a73076d5ce');


--
-- Data for Name: admin_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.admin_requests VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', '9e78fc27bbf9b130a4b8b919b70e5cd2c348494a70accea793965f167e59f6e5', NULL, false, NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', '3360e977bf9f660b18769f8cc63b10c44916661635528b1b2e6c2a55bbaae532', NULL, false, NULL, false, NULL);
INSERT INTO public.admin_requests VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', '3f97a04d6c59afa2a86405cce5f3e928878345ae5715e1182db2e97805b77193', NULL, false, NULL, false, NULL);


--
-- Data for Name: api_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.api_keys VALUES ('01a2d042-cf46-7e13-b776-c82b205f361b', 'nightly', 'd7af008025345c18ddf7bbdcc57e7056771a8c8ec7a83605dad07ac09c8799ab', 'ak_y1sNm', '{requester}', '{platform}', 'user:oliver', '2027-01-01 07:59:29.151+00', NULL, '2027-01-01 07:59:29.44+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: approval_allowances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_allowances VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', '623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83', '2027-01-02 07:59:43.779+00', 3);


--
-- Data for Name: approval_assignees; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_assignees VALUES ('01a2d042-f69c-7ca5-8aa1-eae78cb074cc', true, 3, '2027-01-01 07:59:39.165+00', '2035-12-30 07:59:39.165+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f74d-71e6-bed1-a760b00c92ed', true, 0, '2027-01-01 07:59:39.341+00', NULL, NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f74d-71e6-bed1-a760b00c92ed', true, 0, '2027-01-01 07:59:39.341+00', NULL, NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f772-7426-84f2-901d3b2466ff', true, 1, '2027-01-01 07:59:39.378+00', '2035-12-30 07:59:39.378+00', NULL, 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', false, 1, '2027-01-01 07:59:39.431+00', NULL, '2027-01-01 07:59:39.48+00', 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', false, 1, '2027-01-01 07:59:39.431+00', NULL, '2027-01-01 07:59:39.48+00', 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', true, 1, '2027-01-01 08:00:47.466+00', '2027-01-04 08:00:47.466+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', false, 1, '2027-01-01 08:00:46.473+00', NULL, '2027-01-01 08:00:47.877+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', false, 1, '2027-01-01 07:59:39.701+00', NULL, '2027-01-01 07:59:39.871+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', false, 1, '2027-01-01 07:59:39.701+00', NULL, '2027-01-01 07:59:39.871+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', false, 1, '2027-01-01 07:59:39.701+00', NULL, '2027-01-01 07:59:39.871+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', false, 1, '2027-01-01 07:59:39.701+00', NULL, '2027-01-01 07:59:39.871+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', false, 1, '2027-01-01 08:00:46.755+00', NULL, '2027-01-01 08:00:47.948+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', false, 1, '2027-01-01 07:59:40.088+00', NULL, '2027-01-01 07:59:40.135+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', true, 1, '2027-01-01 08:00:57.273+00', '2027-01-01 08:01:00.273+00', NULL, 'user:nobody');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', false, 1, '2027-01-01 07:59:40.191+00', NULL, '2027-01-01 07:59:40.234+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', false, 1, '2027-01-01 07:59:40.191+00', NULL, '2027-01-01 07:59:40.234+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', false, 1, '2027-01-01 07:59:40.191+00', NULL, '2027-01-01 07:59:40.234+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', false, 1, '2027-01-01 07:59:40.191+00', NULL, '2027-01-01 07:59:40.234+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', true, 1, '2027-01-01 07:59:40.254+00', '2035-12-30 07:59:40.254+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', true, 1, '2027-01-01 07:59:40.254+00', '2035-12-30 07:59:40.254+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', true, 1, '2027-01-01 07:59:40.388+00', '2035-12-30 07:59:40.388+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', true, 1, '2027-01-01 07:59:40.388+00', '2035-12-30 07:59:40.388+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', true, 1, '2027-01-01 07:59:40.468+00', '2035-12-30 07:59:40.468+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', true, 1, '2027-01-01 07:59:40.468+00', '2035-12-30 07:59:40.468+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', true, 1, '2027-01-01 07:59:40.468+00', '2035-12-30 07:59:40.468+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', true, 1, '2027-01-01 07:59:40.57+00', '2035-12-30 07:59:40.57+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', true, 1, '2027-01-01 07:59:40.57+00', '2035-12-30 07:59:40.57+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', true, 1, '2027-01-01 07:59:40.57+00', '2035-12-30 07:59:40.57+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', true, 1, '2027-01-01 07:59:40.687+00', '2035-12-30 07:59:40.687+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', true, 1, '2027-01-01 07:59:40.687+00', '2035-12-30 07:59:40.687+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', false, 1, '2027-01-01 07:59:40.687+00', '2035-12-30 07:59:40.687+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', true, 1, '2027-01-01 07:59:40.818+00', '2035-12-30 07:59:40.818+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', true, 1, '2027-01-01 07:59:40.818+00', '2035-12-30 07:59:40.818+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', true, 1, '2027-01-01 07:59:40.818+00', '2035-12-30 07:59:40.818+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', false, 1, '2027-01-01 07:59:40.818+00', '2035-12-30 07:59:40.818+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', true, 1, '2027-01-01 07:59:40.932+00', '2035-12-30 07:59:40.932+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', false, 1, '2027-01-01 07:59:41.021+00', '2035-12-30 07:59:41.021+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', false, 1, '2027-01-01 07:59:41.021+00', '2035-12-30 07:59:41.021+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', true, 1, '2027-01-01 07:59:41.021+00', '2035-12-30 07:59:41.021+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', true, 1, '2027-01-01 07:59:41.021+00', '2035-12-30 07:59:41.021+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', false, 1, '2027-01-01 07:59:41.166+00', NULL, '2027-01-01 07:59:41.248+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', false, 1, '2027-01-01 07:59:41.166+00', NULL, '2027-01-01 07:59:41.248+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', false, 1, '2027-01-01 07:59:41.166+00', NULL, '2027-01-01 07:59:41.248+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', false, 1, '2027-01-01 07:59:41.166+00', NULL, '2027-01-01 07:59:41.248+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', false, 1, '2027-01-01 07:59:41.166+00', NULL, '2027-01-01 07:59:41.248+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff53-7157-b600-849148081aaa', true, 1, '2027-01-01 07:59:41.395+00', '2035-12-30 07:59:41.395+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', false, 1, '2027-01-01 07:59:41.425+00', NULL, '2027-01-01 07:59:41.45+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', false, 1, '2027-01-01 07:59:41.425+00', NULL, '2027-01-01 07:59:41.45+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', true, 1, '2027-01-01 07:59:41.481+00', '2035-12-30 07:59:41.481+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', true, 1, '2027-01-01 07:59:41.481+00', '2035-12-30 07:59:41.481+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', true, 1, '2027-01-01 07:59:41.481+00', '2035-12-30 07:59:41.481+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', true, 1, '2027-01-01 07:59:41.481+00', '2035-12-30 07:59:41.481+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ffe4-7f63-bfa5-2bd6491786d7', false, 1, '2027-01-01 07:59:41.54+00', NULL, '2027-01-01 07:59:41.577+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-003c-7ec5-b92d-dbb810b14443', false, 1, '2027-01-01 07:59:41.63+00', NULL, '2027-01-01 07:59:41.65+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fee1-7237-b45a-09074a581232', false, 1, '2027-01-01 07:59:41.281+00', NULL, '2027-01-01 07:59:41.775+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-fefc-74ce-9589-5879c545f4c2', false, 1, '2027-01-01 07:59:41.309+00', NULL, '2027-01-01 07:59:42.087+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', false, 1, '2027-01-01 07:59:41.343+00', NULL, '2027-01-01 07:59:42.564+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0063-7ee3-9821-9fe30efcd230', false, 1, '2027-01-01 07:59:41.668+00', NULL, '2027-01-01 07:59:41.741+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', false, 1, '2027-01-01 07:59:41.837+00', NULL, '2027-01-01 07:59:41.857+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff53-7157-b600-849148081aaa', true, 1, '2027-01-01 07:59:41.395+00', '2035-12-30 07:59:41.395+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-01d1-71fc-806a-a91aee9de9d8', false, 1, '2027-01-01 07:59:42.042+00', NULL, '2027-01-01 07:59:42.042+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-027b-7d16-8463-717116b07726', true, 1, '2027-01-01 07:59:42.203+00', '2035-12-30 07:59:42.203+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', false, 1, '2027-01-01 07:59:42.257+00', NULL, '2027-01-01 07:59:42.308+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', true, 1, '2027-01-01 07:59:42.333+00', '2035-12-30 07:59:42.333+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', false, 1, '2027-01-01 07:59:42.333+00', '2035-12-30 07:59:42.333+00', NULL, 'user:list@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', true, 1, '2027-01-01 07:59:42.395+00', '2035-12-30 07:59:42.395+00', NULL, 'user:away@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', true, 1, '2027-01-01 07:59:42.395+00', '2035-12-30 07:59:42.395+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', false, 1, '2027-01-01 07:59:42.423+00', NULL, '2027-01-01 07:59:42.481+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', false, 1, '2027-01-01 07:59:42.423+00', NULL, '2027-01-01 07:59:42.481+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', false, 1, '2027-01-01 07:59:42.423+00', NULL, '2027-01-01 07:59:42.481+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', false, 1, '2027-01-01 07:59:42.423+00', NULL, '2027-01-01 07:59:42.481+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', false, 1, '2027-01-01 07:59:41.343+00', NULL, '2027-01-01 07:59:42.564+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', false, 1, '2027-01-01 07:59:42.533+00', NULL, '2027-01-01 07:59:42.593+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', false, 1, '2027-01-01 07:59:42.624+00', NULL, '2027-01-01 07:59:42.757+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', false, 1, '2027-01-01 07:59:42.954+00', NULL, '2027-01-01 07:59:43.074+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', true, 1, '2027-01-01 07:59:43.098+00', '2035-12-30 07:59:43.098+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', true, 1, '2027-01-01 07:59:43.098+00', '2035-12-30 07:59:43.098+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', false, 1, '2027-01-01 07:59:43.187+00', NULL, '2027-01-01 07:59:43.247+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', false, 1, '2027-01-01 07:59:43.695+00', NULL, '2027-01-01 07:59:43.779+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-08d9-77e5-9b7e-9435be53eca2', false, 1, '2027-01-01 07:59:43.981+00', NULL, '2027-01-01 07:59:43.981+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', false, 1, '2027-01-01 07:59:44.071+00', NULL, '2027-01-01 07:59:44.071+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', false, 1, '2027-01-01 07:59:44.191+00', NULL, '2027-01-01 07:59:44.211+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0b00-7cc7-adb4-7463f721ff46', false, 1, '2027-01-01 07:59:44.384+00', NULL, '2027-01-01 07:59:44.384+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', false, 1, '2027-01-01 07:59:44.408+00', '2035-12-30 07:59:44.408+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', true, 1, '2027-01-01 07:59:44.408+00', '2035-12-30 07:59:44.408+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', false, 1, '2027-01-01 07:59:44.455+00', NULL, '2027-01-01 07:59:44.476+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', false, 1, '2027-01-01 07:59:44.501+00', NULL, '2027-01-01 07:59:44.528+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', false, 1, '2027-01-01 07:59:44.669+00', NULL, '2027-01-01 07:59:44.712+00', 'group:local-team');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', false, 1, '2027-01-01 07:59:44.669+00', NULL, '2027-01-01 07:59:44.712+00', 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', true, 1, '2027-01-01 07:59:44.811+00', '2035-12-30 07:59:44.811+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', false, 1, '2027-01-01 07:59:44.811+00', '2035-12-30 07:59:44.811+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', false, 1, '2027-01-01 07:59:44.811+00', '2035-12-30 07:59:44.811+00', NULL, 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', false, 1, '2027-01-01 07:59:44.885+00', NULL, '2027-01-01 07:59:44.915+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', false, 1, '2027-01-01 07:59:44.885+00', NULL, '2027-01-01 07:59:44.915+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', false, 1, '2027-01-01 07:59:44.885+00', NULL, '2027-01-01 07:59:44.915+00', 'run:b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d:service:shop-deploy');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', false, 1, '2027-01-01 07:59:45.227+00', NULL, '2027-01-01 07:59:45.246+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', true, 1, '2027-01-01 07:59:45.345+00', '2035-12-30 07:59:45.345+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', true, 1, '2027-01-01 07:59:45.345+00', '2035-12-30 07:59:45.345+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', true, 1, '2027-01-01 07:59:51.091+00', '2035-12-30 07:59:51.091+00', NULL, 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', false, 1, '2027-01-01 07:59:51.091+00', '2035-12-30 07:59:51.091+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', false, 1, '2027-01-01 07:59:51.091+00', '2035-12-30 07:59:51.091+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', true, 1, '2027-01-01 07:59:51.206+00', '2035-12-30 07:59:51.206+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', false, 1, '2027-01-01 07:59:51.206+00', '2035-12-30 07:59:51.206+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', false, 1, '2027-01-01 07:59:51.206+00', '2035-12-30 07:59:51.206+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', false, 1, '2027-01-01 07:59:51.331+00', '2035-12-30 07:59:51.331+00', NULL, 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', true, 1, '2027-01-01 07:59:51.331+00', '2035-12-30 07:59:51.331+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', true, 1, '2027-01-01 07:59:51.331+00', '2035-12-30 07:59:51.331+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', false, 1, '2027-01-01 07:59:51.331+00', '2035-12-30 07:59:51.331+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', false, 1, '2027-01-01 07:59:51.481+00', NULL, '2027-01-01 07:59:51.536+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', false, 1, '2027-01-01 07:59:51.481+00', NULL, '2027-01-01 07:59:51.536+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', true, 1, '2027-01-01 07:59:51.553+00', '2035-12-30 07:59:51.553+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-271c-7781-988f-2614b46b30bb', false, 1, '2027-01-01 07:59:51.58+00', NULL, '2027-01-01 07:59:51.58+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2731-7d20-b2df-77e39a929d3f', true, 1, '2027-01-01 07:59:51.601+00', '2035-12-30 07:59:51.601+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2741-72b4-8b52-a9d9658ab2ea', false, 1, '2027-01-01 07:59:51.618+00', NULL, '2027-01-01 07:59:51.618+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-275a-7fab-ac97-7afcd5636054', false, 1, '2027-01-01 07:59:51.646+00', NULL, '2027-01-01 07:59:51.685+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', false, 1, '2027-01-01 07:59:51.753+00', NULL, '2027-01-01 07:59:51.799+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-285c-73e0-b16d-011608abafff', false, 1, '2027-01-01 07:59:51.9+00', NULL, '2027-01-01 07:59:51.929+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', false, 1, '2027-01-01 07:59:52.009+00', NULL, '2027-01-01 07:59:52.039+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', false, 1, '2027-01-01 07:59:52.095+00', NULL, '2027-01-01 07:59:52.126+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', false, 1, '2027-01-01 07:59:52.178+00', NULL, '2027-01-01 07:59:52.201+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-29a1-7d91-99e0-a2e4b38e9a28', true, 1, '2027-01-01 07:59:52.226+00', '2027-01-02 07:59:52.226+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', true, 1, '2027-01-01 07:59:52.251+00', '2027-01-02 07:59:52.251+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', false, 1, '2027-01-01 07:59:52.251+00', '2027-01-02 07:59:52.251+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', false, 1, '2027-01-01 07:59:52.29+00', '2027-01-02 07:59:52.327+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', true, 1, '2027-01-01 07:59:52.29+00', '2027-01-02 07:59:52.327+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', true, 1, '2027-01-01 07:59:52.378+00', '2027-01-02 07:59:52.378+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', false, 1, '2027-01-01 07:59:52.378+00', '2027-01-02 07:59:52.378+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', false, 1, '2027-01-01 07:59:52.397+00', '2027-01-03 07:59:52.41+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', true, 1, '2027-01-01 07:59:52.397+00', '2027-01-03 07:59:52.41+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', false, 1, '2027-01-01 07:59:52.009+00', NULL, '2027-01-01 07:59:52.039+00', 'user:(erased 9df5e44b)');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', false, 1, '2027-01-01 07:59:55.159+00', NULL, '2027-01-01 07:59:55.386+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', false, 1, '2027-01-01 07:59:55.469+00', NULL, NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3770-7432-88fe-80098f550a84', true, 1, '2027-01-01 07:59:55.76+00', '2035-12-30 07:59:55.855+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', true, 1, '2027-01-01 07:59:55.893+00', '2035-12-30 07:59:55.893+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3885-74d8-9ac9-b026ba5bd060', false, 1, '2027-01-01 07:59:56.037+00', NULL, '2027-01-01 07:59:56.082+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', false, 1, '2027-01-01 07:59:56.162+00', NULL, NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', true, 1, '2027-01-01 07:59:56.288+00', '2035-12-30 07:59:56.288+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', true, 1, '2027-01-01 07:59:56.288+00', '2035-12-30 07:59:56.288+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', false, 1, '2027-01-01 07:59:56.288+00', '2035-12-30 07:59:56.288+00', NULL, 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-39df-7bc5-84b3-3e5de1970ccc', true, 1, '2027-01-01 07:59:56.383+00', '2035-12-30 07:59:56.383+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', false, 1, '2027-01-01 07:59:56.421+00', NULL, '2027-01-01 07:59:56.441+00', 'user:passkey@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', false, 1, '2027-01-01 07:59:56.463+00', '2027-01-02 07:59:58.539+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', true, 1, '2027-01-01 07:59:56.463+00', '2027-01-02 07:59:58.539+00', NULL, 'user:bob@example.com');


--
-- Data for Name: approval_audit_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f69c-7ca5-8aa1-eae78cb074cc', 1, '2027-01-01 07:59:39.165+00', 1, '880', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"2qDw5TJ6rE8JnkW4H0f4DA==","event":{"id":"01a2d042-f69c-7ca5-8aa1-eae78cb074cc","request":{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:39.165Z","autoApproval":null}}', '{"approvalId":"01a2d042-f69c-7ca5-8aa1-eae78cb074cc","version":1,"type":"requested","at":"2027-01-01T07:59:39.165Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"93d78e46e07be6f07d06844b2624d4d038a05ecff75212adea7a1c1d2b1bda9c"}', '0000000000000000000000000000000000000000000000000000000000000000', '349563bf4c6ffd49793284f291a313faf3526f8f81f73743078b3d73a2c9dece', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f74d-71e6-bed1-a760b00c92ed', 1, '2027-01-01 07:59:39.341+00', 2, '881', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"3Vko9efq5OVAbZxNqq8VHA==","event":{"id":"01a2d042-f74d-71e6-bed1-a760b00c92ed","request":{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":null,"autoApproval":null}}', '{"approvalId":"01a2d042-f74d-71e6-bed1-a760b00c92ed","version":1,"type":"requested","at":"2027-01-01T07:59:39.341Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3db862a9f0eb8c35519c0d1fd77ce4ff54c7a88734e813fedc1cec1ba274b95b"}', '0000000000000000000000000000000000000000000000000000000000000000', '86cdebacf07082b6641722edc7bbc9eaeeb65a4de7db172ccd7e444feb6c50b7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f772-7426-84f2-901d3b2466ff', 1, '2027-01-01 07:59:39.378+00', 3, '882', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"aQ84OypQkWwoO8wv/xwk7A==","event":{"id":"01a2d042-f772-7426-84f2-901d3b2466ff","request":{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:39.378Z","autoApproval":null}}', '{"approvalId":"01a2d042-f772-7426-84f2-901d3b2466ff","version":1,"type":"requested","at":"2027-01-01T07:59:39.378Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bd02c711bc492826089d83170d86e79e82ce7a7c47e15807919fdc7441a408a9"}', '0000000000000000000000000000000000000000000000000000000000000000', '039355f454257c0e1cf1f86307f6a66330525020c9c13942fb835121d478a955', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 1, '2027-01-01 07:59:39.431+00', 4, '883', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"sJZLGwJSHXqsr6YSk0e3yg==","event":{"id":"01a2d042-f79e-7d6d-b2f2-ede1803dbb6f","request":{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:39.431Z","autoApproval":null}}', '{"approvalId":"01a2d042-f79e-7d6d-b2f2-ede1803dbb6f","version":1,"type":"requested","at":"2027-01-01T07:59:39.431Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8ebfda70b95f81a3a099ec68e882455128c720b3f3cd62711105f734d4ae4889"}', '0000000000000000000000000000000000000000000000000000000000000000', '72dcade2d57ce8bf28b0956f0fa7fc5c9c1615249a89a2d8cb6cb921deb755d2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 2, '2027-01-01 07:59:39.48+00', 5, '885', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"4HvAy6YXpZB3j/HlbwGuKA==","event":{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[]}}', '{"approvalId":"01a2d042-f79e-7d6d-b2f2-ede1803dbb6f","version":2,"type":"vote-cast","at":"2027-01-01T07:59:39.480Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"f486c56578a31ad055edeb6e6b1ca3ee97b4bfeeb2b68ef8e2a819116604d912"}', '72dcade2d57ce8bf28b0956f0fa7fc5c9c1615249a89a2d8cb6cb921deb755d2', 'a3701e58bb609be55de80b9d2833bfc8741ebae34008df8a796f80ca6581becd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 3, '2027-01-01 07:59:39.48+00', 6, '885', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Kh8Dw21Fe9y05FWwvJGaug==","event":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-f79e-7d6d-b2f2-ede1803dbb6f","version":3,"type":"decided","at":"2027-01-01T07:59:39.480Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"cb9faf68c060fc109d534fd34f4dfbe4e648af9b812bd49f3418f2989a5fd714"}', 'a3701e58bb609be55de80b9d2833bfc8741ebae34008df8a796f80ca6581becd', '6fadd5e8e5df461bc61a0dac947340c73eaa7feb5949e435e0ae85a714290544', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', 2, '2027-01-01 07:59:40.412+00', 23, '905', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"fRKoTx42VNf5b9HcFFZseQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-fb64-7398-851a-70e8b4b07928","version":2,"type":"vote-cast","at":"2027-01-01T07:59:40.412Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c6eae38a0abe35965b587e339d180fe602eb6869bc123f6bc1ff7e4c64f383bc"}', '9ecdc61c46166319d5100d78118c7fdc6ebe4fa5a50ecadc1872240f6a97caea', '23c449ee312483b3181a0f7014d3754c737ef194304b1168126cccf42f7bb43d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 3, '2027-01-01 07:59:44.528+00', 132, '1043', 'decided', NULL, '{"approvalId":"01a2d043-0b75-7194-af71-74fe8768e125","version":3,"type":"decided","at":"2027-01-01T07:59:44.528Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"d071088bbf8fc627fb18ace098bbb86037443c5f279e519f0eeec3dcdc1044b3"}', '288643189aedca117edd85ee49ac48cbed6d81fdcf970e469da1f8f7b05cb493', '6755da6ec0004e58c895725ce6eb7bc16c2d28a68dcd2447738c4d04e2d87778', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 1, '2027-01-01 07:59:39.701+00', 7, '887', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uEb9XTsLGdURjvvOb1I6mQ==","event":{"id":"01a2d042-f8b3-7172-b997-f184b8f5dbce","request":{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:39.701Z","autoApproval":null}}', '{"approvalId":"01a2d042-f8b3-7172-b997-f184b8f5dbce","version":1,"type":"requested","at":"2027-01-01T07:59:39.701Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f22409f993c9811b8cfb970dc7e34cdc53620686524a7d962e83ee985f9167b9"}', '0000000000000000000000000000000000000000000000000000000000000000', '7d229e0e94bb86c10dcb44951ee70e2b82c82b1b72d7581e1fab729d4bb5b8b5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 2, '2027-01-01 07:59:39.758+00', 8, '888', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NV0nobUFy0HWoSwpY52NAA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2d042-f8b3-7172-b997-f184b8f5dbce","version":2,"type":"vote-cast","at":"2027-01-01T07:59:39.758Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"abdd9795e3bcb1e9d5823347b620cba67d4bb718314e21063bd4e5c0d76df203"}', '7d229e0e94bb86c10dcb44951ee70e2b82c82b1b72d7581e1fab729d4bb5b8b5', 'c1ed3c75e977c691d1d9b64d59242e08b1fb7ba95e11788eaafdbaf3bca5beff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 3, '2027-01-01 07:59:39.871+00', 9, '889', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"/sdwTA72Os0NiQU6Z4tXRA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2d042-f8b3-7172-b997-f184b8f5dbce","version":3,"type":"vote-cast","at":"2027-01-01T07:59:39.871Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e1e7089820027ad5235742386a386ac3652b7476541bc5cd4194aca83ad684d2"}', 'c1ed3c75e977c691d1d9b64d59242e08b1fb7ba95e11788eaafdbaf3bca5beff', 'fcd2fa9bebcecc9a44bc6fc929b20814ec99653bc236156a40a9a2492091147c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 4, '2027-01-01 07:59:39.871+00', 10, '889', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Vt7CwIxgU9B/sEx6bf0G1w==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false}}}', '{"approvalId":"01a2d042-f8b3-7172-b997-f184b8f5dbce","version":4,"type":"decided","at":"2027-01-01T07:59:39.871Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"45375151f36e9c88cd682e5b6aa80ded59a48826a326675ff267d4a29a9ef98a"}', 'fcd2fa9bebcecc9a44bc6fc929b20814ec99653bc236156a40a9a2492091147c', 'a7b1dcc07daad511ad327ab3cfa3b8ea5eb30ca52ed2ac81768f867f33ae4111', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 5, '2027-01-01 07:59:40.032+00', 11, '892', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"hBSyJ+WLHdQKMtX8bw8IZw==","event":{"by":"user:ann@example.com","text":"After the decision"}}', '{"approvalId":"01a2d042-f8b3-7172-b997-f184b8f5dbce","version":5,"type":"commented","at":"2027-01-01T07:59:40.032Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f8435179a176c36de2be8a8f432d6f0d7d027014118fbbd7f2b4d3fbc8554e7c"}', 'a7b1dcc07daad511ad327ab3cfa3b8ea5eb30ca52ed2ac81768f867f33ae4111', 'f8163bbdd7ffd8b84db1da9286c5bb5e30cb59d5a0818874e00d1fd9c8bd96b4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', 1, '2027-01-01 07:59:40.088+00', 12, '893', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WtWLnfC/mbqsz/tStAmWZg==","event":{"id":"01a2d042-fa38-7564-b893-f2e761324bc3","request":{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.088Z","autoApproval":null}}', '{"approvalId":"01a2d042-fa38-7564-b893-f2e761324bc3","version":1,"type":"requested","at":"2027-01-01T07:59:40.088Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4381da47d41ab9d273ed474ac299bd800a29857193d0f54c279349abb7b1f0a1"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ee92b58629167c5f1a5b31bde64f4e8c07cdf9cd21d010912faf0f0f8a0f652f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', 2, '2027-01-01 07:59:40.135+00', 13, '894', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"RLv3PW7LYBfNzEhA6nRmVg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-fa38-7564-b893-f2e761324bc3","version":2,"type":"vote-cast","at":"2027-01-01T07:59:40.135Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"467748262a18fd34bc0487db1873e57c4e82cdf7a83dbb307a22242d61453a01"}', 'ee92b58629167c5f1a5b31bde64f4e8c07cdf9cd21d010912faf0f0f8a0f652f', '11bb43486c074076dc0ca4d6da2dcdc9238f17b274ad0bd4de82d4e90ebd0015', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', 3, '2027-01-01 07:59:40.135+00', 14, '894', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"pXY/lx/vuvbRHb8CRAoE5A==","event":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null}}', '{"approvalId":"01a2d042-fa38-7564-b893-f2e761324bc3","version":3,"type":"decided","at":"2027-01-01T07:59:40.135Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"7a9a14e188552c2bd5d2d41a97133166b74e56da37a2ac3cd9b9182bc18976e8"}', '11bb43486c074076dc0ca4d6da2dcdc9238f17b274ad0bd4de82d4e90ebd0015', 'f75d97621a22d717b2a696b56d123af25a8511a20a03b57429eb96b8da20a13a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', 1, '2027-01-01 07:59:40.191+00', 15, '896', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"FUB8QXWxYMUlejCpFRLszg==","event":{"id":"01a2d042-fa9a-777a-a5df-4c6de5a404ff","request":{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.191Z","autoApproval":null}}', '{"approvalId":"01a2d042-fa9a-777a-a5df-4c6de5a404ff","version":1,"type":"requested","at":"2027-01-01T07:59:40.191Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"16e2acea28ebcec2bcabf8f2b8b0370d9d7801de5ee76e8f0c1c4d62275c9392"}', '0000000000000000000000000000000000000000000000000000000000000000', '1a4bb72c2dd6a6bb079cc4132ba6d9f9918c3e682d320ec17e09612f4fc007d5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', 2, '2027-01-01 07:59:40.215+00', 16, '898', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"vkAyfv0YP2Sr0Vb8jIY+/g==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2d042-fa9a-777a-a5df-4c6de5a404ff","version":2,"type":"vote-cast","at":"2027-01-01T07:59:40.215Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"f2dca135aa0f2532cd1c5e7b6d308a14fb6944ac576102a22dc485f16a7be33b"}', '1a4bb72c2dd6a6bb079cc4132ba6d9f9918c3e682d320ec17e09612f4fc007d5', 'b9734dcdbf53e81088185550993b7d854788e212a815f75a8d6b7ace959d44d1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', 3, '2027-01-01 07:59:40.234+00', 17, '899', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1qK7XDKPVW63ZpbL+Kajpg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2d042-fa9a-777a-a5df-4c6de5a404ff","version":3,"type":"vote-cast","at":"2027-01-01T07:59:40.234Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"925527a49792afa5320ccaea9f0c1dd3944230000e88629a965fcc609cb397d1"}', 'b9734dcdbf53e81088185550993b7d854788e212a815f75a8d6b7ace959d44d1', '6273eac405791cf673d8e17ffcf05b5b7147e7ea367047aab38c3858a648233d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', 4, '2027-01-01 07:59:40.234+00', 18, '899', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"X0usm5zUtFIEKq5mFI4mfg==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-fa9a-777a-a5df-4c6de5a404ff","version":4,"type":"decided","at":"2027-01-01T07:59:40.234Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"53314b8dde0942bcf5f19f8f60985bdd80f7e48f69a638e4a8bcf79e47d9e5c4"}', '6273eac405791cf673d8e17ffcf05b5b7147e7ea367047aab38c3858a648233d', '147e587dbe0097ad3b599e29807995092943b22b40885f9a77e41b4eee25149b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', 1, '2027-01-01 07:59:40.254+00', 19, '900', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"fju1Qtm+PcdsMgC7H3ADRA==","event":{"id":"01a2d042-fadd-7c0b-bd39-448194c28005","request":{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.254Z","autoApproval":null}}', '{"approvalId":"01a2d042-fadd-7c0b-bd39-448194c28005","version":1,"type":"requested","at":"2027-01-01T07:59:40.254Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1702dbbd490bcf62310b94e3e3e268e19a447cacfd8b1a3ff9b4ba8d72011777"}', '0000000000000000000000000000000000000000000000000000000000000000', '97b19515da00baf52b95681ad193820d9c2e33aae502367e85a8be6c6824630f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', 2, '2027-01-01 07:59:40.267+00', 20, '901', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"02eWqZhNlzWQhlsGHKaipQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-fadd-7c0b-bd39-448194c28005","version":2,"type":"vote-cast","at":"2027-01-01T07:59:40.267Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d24539bdb74e25b9ca924e45cbadf12a680dc4d3637728669281d812dbf90203"}', '97b19515da00baf52b95681ad193820d9c2e33aae502367e85a8be6c6824630f', '815f9477465567f29466bcdce7584a31b65304e2d4df3ca336586a30b1bd832a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', 3, '2027-01-01 07:59:40.321+00', 21, '903', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uVH5RUMHTZSALgr9zIWqJQ==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2d042-fadd-7c0b-bd39-448194c28005","version":3,"type":"vote-retracted","at":"2027-01-01T07:59:40.321Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"2887310c08c0989017d7700d13225d26f7c1409644459d35c9efc153a8c4fb10"}', '815f9477465567f29466bcdce7584a31b65304e2d4df3ca336586a30b1bd832a', '34a2439a66c92c7a77289febecfb0bacf6b707ea8460ad277b4e1459a974b558', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', 1, '2027-01-01 07:59:40.388+00', 22, '904', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"PfaKjhsnGJ+tcS3ARKPp+Q==","event":{"id":"01a2d042-fb64-7398-851a-70e8b4b07928","request":{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.388Z","autoApproval":null}}', '{"approvalId":"01a2d042-fb64-7398-851a-70e8b4b07928","version":1,"type":"requested","at":"2027-01-01T07:59:40.388Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f8cebef3a84bcd7e1aa8f13b67c9683b1164a5d29fb477351d9ad75826b757d0"}', '0000000000000000000000000000000000000000000000000000000000000000', '9ecdc61c46166319d5100d78118c7fdc6ebe4fa5a50ecadc1872240f6a97caea', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', 3, '2027-01-01 07:59:40.431+00', 24, '906', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"0ygO2IWYy/lY/67nvBROQA==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2d042-fb64-7398-851a-70e8b4b07928","version":3,"type":"vote-retracted","at":"2027-01-01T07:59:40.431Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"2f18e7baad8892c92686f7142e5a72b62d64f871b8b5d641a9eaa7d449a0980c"}', '23c449ee312483b3181a0f7014d3754c737ef194304b1168126cccf42f7bb43d', '615daa9917ffae952fb797c363880f132d7860dbe1032efdca2ec334b6cdb263', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', 4, '2027-01-01 07:59:40.454+00', 25, '907', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"hc2EzxAKlUtzJLZBqEJu8A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-fb64-7398-851a-70e8b4b07928","version":4,"type":"vote-cast","at":"2027-01-01T07:59:40.454Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"abc5b44f561f1e2c42ccb8dd8a89b2e4311dbdd48a148c15eea820bab526fa7b"}', '615daa9917ffae952fb797c363880f132d7860dbe1032efdca2ec334b6cdb263', '0f4394969329bac779c388396fe575c00a7a9b1b7b85312cfed46337f8916610', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', 1, '2027-01-01 07:59:40.468+00', 26, '908', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"PrCfQi5+YhzZZlBDNJTsqA==","event":{"id":"01a2d042-fbb4-7279-923c-cf5a80529060","request":{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.468Z","autoApproval":null}}', '{"approvalId":"01a2d042-fbb4-7279-923c-cf5a80529060","version":1,"type":"requested","at":"2027-01-01T07:59:40.468Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3717d585c07a1e5080fb65978b686497a9885ae43274c1c785f5af712d296b08"}', '0000000000000000000000000000000000000000000000000000000000000000', '12e5d5678ca9d0a5a3ba03bcd5c725427cc0c4a0bea1309ac5e35d6f83304615', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', 2, '2027-01-01 07:59:40.513+00', 27, '910', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"UM88BKpozI/lqOPy1jahSQ==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2d042-fbb4-7279-923c-cf5a80529060","version":2,"type":"delegated","at":"2027-01-01T07:59:40.513Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c2d996288785e5e4045b4400ee2692a0d770633525002016e9f431d444099a2f"}', '12e5d5678ca9d0a5a3ba03bcd5c725427cc0c4a0bea1309ac5e35d6f83304615', 'ff057779e112aeaabfd90d258369c0b323b299b2ffc561b4cdb69a8ea76f3fa3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', 1, '2027-01-01 07:59:40.57+00', 28, '911', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"P+FAkI+WBmZe/LO2c7Wd8w==","event":{"id":"01a2d042-fc19-753c-825f-0fd7671d8fac","request":{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.570Z","autoApproval":null}}', '{"approvalId":"01a2d042-fc19-753c-825f-0fd7671d8fac","version":1,"type":"requested","at":"2027-01-01T07:59:40.570Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"80419907b0e011182e36f94e17385a1e4ba1acd7f85a0cad243400d03dfd443c"}', '0000000000000000000000000000000000000000000000000000000000000000', '99fe37c597d6b172ee9eb5a5c6e4ca6b5ef29c1e02811692fd415975ca4e52c8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', 2, '2027-01-01 07:59:40.602+00', 29, '912', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QxcVgk8IR18prRTaX57EjA==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2d042-fc19-753c-825f-0fd7671d8fac","version":2,"type":"delegated","at":"2027-01-01T07:59:40.602Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e3da7e0ec3b21599b9fb481a83ff3c2d2b73b09f640b9ac0c4505f87f32c4ca6"}', '99fe37c597d6b172ee9eb5a5c6e4ca6b5ef29c1e02811692fd415975ca4e52c8', 'f4e5d3c3dd0daff4fda3acc51008e8a48b6b3a0c50e455f4182444f6c18b9429', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', 3, '2027-01-01 07:59:40.626+00', 30, '913', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"47A958OuV98VNl7WC4m13w==","event":{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2d042-fc19-753c-825f-0fd7671d8fac","version":3,"type":"vote-cast","at":"2027-01-01T07:59:40.626Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"924408c8e32b2b3c0a9d99cb8214f219660bcf316e7812531573117ce58e8b5d"}', 'f4e5d3c3dd0daff4fda3acc51008e8a48b6b3a0c50e455f4182444f6c18b9429', '471036e48a72013d0f5464d0c251e447e656e64d02c3035f309cc38bb7a8889c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 1, '2027-01-01 07:59:40.687+00', 31, '915', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6jj/cqTnuemJjn8GWGzSHw==","event":{"id":"01a2d042-fc8e-783e-ae0e-42f52c4b0d91","request":{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.687Z","autoApproval":null}}', '{"approvalId":"01a2d042-fc8e-783e-ae0e-42f52c4b0d91","version":1,"type":"requested","at":"2027-01-01T07:59:40.687Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6c73ac8858256c5ab11bfcf982d2a0260c69ad3bfd3e7c126da32f4385dc5087"}', '0000000000000000000000000000000000000000000000000000000000000000', '6ee29aafed897850d29fa1370f273fd821178e01634f696be24910a4e30c12be', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 2, '2027-01-01 07:59:40.728+00', 32, '917', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"aH1ua0HxHJUEM+n0VuLzfA==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2d042-fc8e-783e-ae0e-42f52c4b0d91","version":2,"type":"delegated","at":"2027-01-01T07:59:40.728Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ed2dab467ddb39122538d2de263d4557424d2107041718f2a81bccfee528ff68"}', '6ee29aafed897850d29fa1370f273fd821178e01634f696be24910a4e30c12be', '75dc9a603f3ef8b857a418206c08600e5c934ba15ab430e4f55dac53237ea425', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 3, '2027-01-01 07:59:40.755+00', 33, '918', 'delegation-revoked', '{"type":"delegation-revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WEflL/7DaVEpui0qZtMfmA==","event":{"from":"user:bob@example.com","to":"user:dave"}}', '{"approvalId":"01a2d042-fc8e-783e-ae0e-42f52c4b0d91","version":3,"type":"delegation-revoked","at":"2027-01-01T07:59:40.755Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d5f228a3e6ce520d3dc7ff59b00870519c7fdf026e20b028e2d014f72c85f8b8"}', '75dc9a603f3ef8b857a418206c08600e5c934ba15ab430e4f55dac53237ea425', 'e3c5cafbc39273730b6c1086890aaf8709291c6680ed467434bb5e891c1efe21', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 4, '2027-01-01 07:59:40.79+00', 34, '919', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8UDp/31DYgUeTrI1JodLdQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-fc8e-783e-ae0e-42f52c4b0d91","version":4,"type":"vote-cast","at":"2027-01-01T07:59:40.790Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"50101f065867a51e80537b948c8a14c25e074d7222ed4f52705c9fa53907a3d8"}', 'e3c5cafbc39273730b6c1086890aaf8709291c6680ed467434bb5e891c1efe21', '4a3d6b6b668fa0fa29b498f2d724e183a80493eddb9a8a161aed5fbb35dbf32e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 1, '2027-01-01 07:59:40.818+00', 35, '920', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"v1GqGGSwDp3RgRDw6Wje4Q==","event":{"id":"01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c","request":{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.818Z","autoApproval":null}}', '{"approvalId":"01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c","version":1,"type":"requested","at":"2027-01-01T07:59:40.818Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"acc947347e680cf0be06fa70dd9a93f52fb62a55ebbcff87d4a544924e0cbbdf"}', '0000000000000000000000000000000000000000000000000000000000000000', '3922e85b0bd296d47e18851ca7bee235b5130447863da2b69d710f2e8a31a8dd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 2, '2027-01-01 07:59:40.84+00', 36, '921', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"X/znMHFZKk01BZpb4+7mHg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c","version":2,"type":"delegated","at":"2027-01-01T07:59:40.840Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6dc3b2b3939b1d9832f80bfead65ea7805ff368c758039952e94b47de85e78b1"}', '3922e85b0bd296d47e18851ca7bee235b5130447863da2b69d710f2e8a31a8dd', '085d0ed1ad0b8011315915ddb707384de57634eb477f2d48d6b4d40a5a1f51b5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 3, '2027-01-01 07:59:40.868+00', 37, '923', 'delegated', '{"type":"delegated","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"w8tPyAGiXN1shFDEbFYZsg==","event":{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"automatic":false}}', '{"approvalId":"01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c","version":3,"type":"delegated","at":"2027-01-01T07:59:40.868Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d837694eb0be62f14bccf77b489698099763ca85eddde12468218c344ab64208"}', '085d0ed1ad0b8011315915ddb707384de57634eb477f2d48d6b4d40a5a1f51b5', '34052c648ba4599fa336d59bd949778d47d758a8b1297afb7e2b180e5c3c962a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 4, '2027-01-01 07:59:40.901+00', 38, '925', 'vote-cast', '{"type":"vote-cast","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4lkZQt+3MhdJTcPeOj/vLw==","event":{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c","version":4,"type":"vote-cast","at":"2027-01-01T07:59:40.901Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"652554f5ff676d7733a13b72287d949fe662ba54f27f74b892fd8e1bf19497f3"}', '34052c648ba4599fa336d59bd949778d47d758a8b1297afb7e2b180e5c3c962a', '0b30556729f53daeed1f6cb1c448db9769e0f06573728f83543b780f628a9c19', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', 1, '2027-01-01 07:59:40.932+00', 39, '927', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jciDeM/4Drt0kS9BbDM9rw==","event":{"id":"01a2d042-fd84-73d1-bac6-04774e29bcaf","request":{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:40.932Z","autoApproval":null}}', '{"approvalId":"01a2d042-fd84-73d1-bac6-04774e29bcaf","version":1,"type":"requested","at":"2027-01-01T07:59:40.932Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6ead5e79b7cbc02cd013713479f70f9b784cf36284d70df4fab445601c3c1463"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dd586670cd8d2f98fd704042c28dc04b974d891eaabbbd453301180453a23404', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', 2, '2027-01-01 07:59:40.951+00', 40, '928', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"bcNKNLPu6YGD9ysrNMP1ng==","event":{"by":"user:ann@example.com","text":"Please look"}}', '{"approvalId":"01a2d042-fd84-73d1-bac6-04774e29bcaf","version":2,"type":"commented","at":"2027-01-01T07:59:40.951Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1291b6aa1a6bd0585dfde7bf913a68b8bbc0d1b7ee6a10ef468f0f85c7ebb2ff"}', 'dd586670cd8d2f98fd704042c28dc04b974d891eaabbbd453301180453a23404', '815fdbf6a689b3faf7d40a714f8efec69687a27dde48c280b439eb4919d887e4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', 3, '2027-01-01 07:59:40.974+00', 41, '929', 'commented', '{"type":"commented","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LAf50/jsM15XNqO8h2Akig==","event":{"by":"user:bob@example.com","text":"Why now?\nSecond line"}}', '{"approvalId":"01a2d042-fd84-73d1-bac6-04774e29bcaf","version":3,"type":"commented","at":"2027-01-01T07:59:40.974Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e8385296e3803cdd788c6e7352cda6cbdb6d985b22616c6ed3eaf1305c91cd42"}', '815fdbf6a689b3faf7d40a714f8efec69687a27dde48c280b439eb4919d887e4', '9c079706fec6b3355d18c9d6855fe29b2d06323f9fb2540ca706c52d8316e78c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', 4, '2027-01-01 07:59:40.991+00', 42, '930', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"exXLBitwMsar6mh7ouPkoQ==","event":{"by":"user:ann@example.com","text":"Because ‘of’ it"}}', '{"approvalId":"01a2d042-fd84-73d1-bac6-04774e29bcaf","version":4,"type":"commented","at":"2027-01-01T07:59:40.991Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"587107dca38b12e271aec4cde147e3d99aab635bc71061044170d8b4209dda4a"}', '9c079706fec6b3355d18c9d6855fe29b2d06323f9fb2540ca706c52d8316e78c', '7afba2ea7291e2a6c16779b1eca4e3ed23cd5451d5900e061b6164cec71a9512', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', 1, '2027-01-01 07:59:41.021+00', 43, '931', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"9Ip99b2tcs7fyE6013nUCg==","event":{"id":"01a2d042-fddd-7e46-83d9-3d2fdee2889d","request":{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.021Z","autoApproval":null}}', '{"approvalId":"01a2d042-fddd-7e46-83d9-3d2fdee2889d","version":1,"type":"requested","at":"2027-01-01T07:59:41.021Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4745f35c239c5ff08b9783eec56d5966d84e4bef6caf0a3c3a01c40e1c2a02a9"}', '0000000000000000000000000000000000000000000000000000000000000000', '8028d69518fb9d7021256a11d4a4dd31af12c06f627125812b5cac75e3484e40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', 2, '2027-01-01 07:59:41.111+00', 44, '933', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xwyryhbj9d4F9Ig38i7dvA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2d042-fddd-7e46-83d9-3d2fdee2889d","version":2,"type":"vote-cast","at":"2027-01-01T07:59:41.111Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5b9557e4c043a27cc272dcd8b332201cace5b70c67810660841044f7d9dc4e51"}', '8028d69518fb9d7021256a11d4a4dd31af12c06f627125812b5cac75e3484e40', '8205d9368f024de2b94a58b1aef2434eb1a5b8c7a1ce28556204e00732998236', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', 3, '2027-01-01 07:59:41.111+00', 45, '933', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"/6DDfMd4ZNpS65GKzZtzIg==","event":{"stage":1}}', '{"approvalId":"01a2d042-fddd-7e46-83d9-3d2fdee2889d","version":3,"type":"stage-opened","at":"2027-01-01T07:59:41.111Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"ffde4bce0784c9d3e2318f4005d79671e5a66b71a37464131795587cb1685d84"}', '8205d9368f024de2b94a58b1aef2434eb1a5b8c7a1ce28556204e00732998236', 'a7733e7bc917139e864e5062d35c0dac2f91c8fc92b36de76e448fecf5442428', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 1, '2027-01-01 07:59:41.166+00', 46, '934', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Zp83i9+w19jLIGot84VLKA==","event":{"id":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","request":{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.166Z","autoApproval":null}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":1,"type":"requested","at":"2027-01-01T07:59:41.166Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4e77e443d30f088f62c2b164671dcdd93827df29f4f8890059422190c6d5573b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a110f1782acee594c97681195344d62e0320a9c144a42ef84f3210ebf73a73d0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 2, '2027-01-01 07:59:41.184+00', 47, '935', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"SlGIZNE3BTPsYx72d3Ouvg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":2,"type":"vote-cast","at":"2027-01-01T07:59:41.184Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"6829160c2d25507dd99376d0d9c2f1026ee2e72af204d0ddb3d80b986c69e6a8"}', 'a110f1782acee594c97681195344d62e0320a9c144a42ef84f3210ebf73a73d0', '28ea0d44c7d665fd16de68fbeb4fb75bc82947a247038e400cf014778fe63530', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 3, '2027-01-01 07:59:41.184+00', 48, '935', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"Jb6PkCMQA8g+qnzHrUK1nA==","event":{"stage":1}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":3,"type":"stage-opened","at":"2027-01-01T07:59:41.184Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"4b3365cfd8d7ee2d552a21a8f015fa9a03d716480bbf1b2b102baf0c99c5cf8d"}', '28ea0d44c7d665fd16de68fbeb4fb75bc82947a247038e400cf014778fe63530', '8498b752898f21d93e5f0ee3e648aea0c0d09203b51d14dde266cb3165f6c97f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 4, '2027-01-01 07:59:41.2+00', 49, '936', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HcVsUBjeAda2jVTanFzaVA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[]}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":4,"type":"vote-cast","at":"2027-01-01T07:59:41.200Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"9aa951c94eb2b81c508e44d4df2529f28171a2084925eb491f89db95161a2bec"}', '8498b752898f21d93e5f0ee3e648aea0c0d09203b51d14dde266cb3165f6c97f', 'fb33ff37812feacc00712a75c0a3e326857e92affa47d83f708f4822c9a4e854', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 5, '2027-01-01 07:59:41.248+00', 50, '938', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"kARNO7BVyX+C3pmwiUTPMQ==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":5,"type":"vote-cast","at":"2027-01-01T07:59:41.248Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"da8fe71c484265dad0fdcfdac37ac456530221d2ffcd59a0dbedc903c890eb6c"}', 'fb33ff37812feacc00712a75c0a3e326857e92affa47d83f708f4822c9a4e854', '5b5e4c5f95d509303e889451d3a2ce2c28d82c1068f17a3e66546c07f8c2fb10', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, '2027-01-01 07:59:41.248+00', 51, '938', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ANiUpYxLml2l38Gk8nhJaQ==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-fe66-7ede-a52f-bd1e95b590b4","version":6,"type":"decided","at":"2027-01-01T07:59:41.248Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"28f3c76fb736bb3ae01de25447e594e6942c755dba0fd543054fc8006197798e"}', '5b5e4c5f95d509303e889451d3a2ce2c28d82c1068f17a3e66546c07f8c2fb10', 'cf61fc736a964262d9efaae7fcc9b0fbd960100957930c274af9ea12da1e0aba', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fee1-7237-b45a-09074a581232', 1, '2027-01-01 07:59:41.281+00', 52, '939', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"/k5QIPDOlgrpjHxPRQyR0Q==","event":{"id":"01a2d042-fee1-7237-b45a-09074a581232","request":{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T07:59:41.681Z","autoApproval":null}}', '{"approvalId":"01a2d042-fee1-7237-b45a-09074a581232","version":1,"type":"requested","at":"2027-01-01T07:59:41.281Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"012a524c8364eebca4add259ea48591eb82a3445b9bd8979f111b17ce4f77233"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ecfec6997eca0d061aa74eb3ed27fcc4a2739e305fb7823f04b64973036aa209', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fefc-74ce-9589-5879c545f4c2', 1, '2027-01-01 07:59:41.309+00', 53, '940', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"flYlAcs5Q4shw1cPjmCU0g==","event":{"id":"01a2d042-fefc-74ce-9589-5879c545f4c2","request":{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T07:59:41.709Z","autoApproval":null}}', '{"approvalId":"01a2d042-fefc-74ce-9589-5879c545f4c2","version":1,"type":"requested","at":"2027-01-01T07:59:41.309Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"862ab958161ea79461aff62a044f614d45b28328972048a68360874d02b7f375"}', '0000000000000000000000000000000000000000000000000000000000000000', '0024251f6cbf2964c20f7f1d1ccad06dc472764a3b0d942d3c0ad8437d6d0b1e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', 1, '2027-01-01 07:59:41.343+00', 54, '941', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"iXgp6DX3EIeui3sSiCzS3A==","event":{"id":"01a2d042-ff1b-7709-86e2-6a8b30141c27","request":{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T07:59:42.543Z","autoApproval":null}}', '{"approvalId":"01a2d042-ff1b-7709-86e2-6a8b30141c27","version":1,"type":"requested","at":"2027-01-01T07:59:41.343Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fe672bc476d08c92af832eeef2f5fc27b068c05522ce43bc9609dd57833c0768"}', '0000000000000000000000000000000000000000000000000000000000000000', '310b94d1781a0e3746a3e4573865b4efd74bb7b0189190cdea752a75b82334fe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff53-7157-b600-849148081aaa', 1, '2027-01-01 07:59:41.395+00', 55, '942', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Arm6JjcE6lSc8PngjCGqSg==","event":{"id":"01a2d042-ff53-7157-b600-849148081aaa","request":{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.395Z","autoApproval":null}}', '{"approvalId":"01a2d042-ff53-7157-b600-849148081aaa","version":1,"type":"requested","at":"2027-01-01T07:59:41.395Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5c540e03cd4cce911cd08fd2b6acef358f6521be4c03be4cc424f45a7505cd31"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ab90116bb3fe2eb41ab2a6f4a37593f0fd9b0f8c4481e7538924afd1eda10459', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff53-7157-b600-849148081aaa', 2, '2027-01-01 07:59:41.974+00', 72, '970', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"yF13T6sXYxWKCF6doKsYmA==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2035-12-30T07:59:41.395Z"}}', '{"approvalId":"01a2d042-ff53-7157-b600-849148081aaa","version":2,"type":"escalated","at":"2027-01-01T07:59:41.974Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c5d94825dd20adf1133c289b4fa542318b41f9ee627f223e85721e16cea62141"}', 'ab90116bb3fe2eb41ab2a6f4a37593f0fd9b0f8c4481e7538924afd1eda10459', 'dabef2d0c7e2a7ebada6506dbb4df6ef3e8d251962976eec81440a3db0101465', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', 1, '2027-01-01 07:59:41.425+00', 56, '944', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"vl8gXeQ9hlZaiqjEgcgDKw==","event":{"id":"01a2d042-ff71-7acb-a740-9c30db3e6309","request":{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.425Z","autoApproval":null}}', '{"approvalId":"01a2d042-ff71-7acb-a740-9c30db3e6309","version":1,"type":"requested","at":"2027-01-01T07:59:41.425Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cbcc2fb647c642b4b32d4ee778213a6ed5e1c0dc4b6f4c6fd940bbc0c7f9ef5b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a3d351e35e06e54750a22eb5cde1b406786b7944166d84550a30665cdc2f4c94', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', 2, '2027-01-01 07:59:41.45+00', 57, '946', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HA1gL+Kn6xOhppVbXDcO+A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-ff71-7acb-a740-9c30db3e6309","version":2,"type":"vote-cast","at":"2027-01-01T07:59:41.450Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"697cfea0f84bfb1c0416530becef3b7a3a6a380bd90a3412a1f528a2162a9087"}', 'a3d351e35e06e54750a22eb5cde1b406786b7944166d84550a30665cdc2f4c94', 'ee3eaeb128887d0e6fd988836dd1d22c939075710831a90585fe3677659f87ff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', 3, '2027-01-01 07:59:41.45+00', 58, '946', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"y1KtctPrsvOXx1Wc4S8nQQ==","event":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-ff71-7acb-a740-9c30db3e6309","version":3,"type":"decided","at":"2027-01-01T07:59:41.450Z","verdict":null,"outcome":"rejected","cause":"unreachable","stage":null,"payloadHash":"01b0706ccc83976285bf09f81e101cd5203bf82c1463c1c087daa1b0eb587fa5"}', 'ee3eaeb128887d0e6fd988836dd1d22c939075710831a90585fe3677659f87ff', '8999db052fc86d7b5b18dcc67f9110eab9a782aca406a50afcbaf9d99daf757a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', 1, '2027-01-01 07:59:41.481+00', 59, '947', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WUIEF0/YCojmveuwWzmXIA==","event":{"id":"01a2d042-ffa9-71f0-a836-3737159f0755","request":{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.481Z","autoApproval":null}}', '{"approvalId":"01a2d042-ffa9-71f0-a836-3737159f0755","version":1,"type":"requested","at":"2027-01-01T07:59:41.481Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"feaf6e7f58be6a3044c1c1b349c982e27d18096dfdb3f6891374a3649fe19bd1"}', '0000000000000000000000000000000000000000000000000000000000000000', '10523fe968dda514f8453851409633f141426aa7b054bfda78ba8453e4b202a2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', 2, '2027-01-01 07:59:41.491+00', 60, '948', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8RZ82/v9CQL1+jPH7CBpEA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d042-ffa9-71f0-a836-3737159f0755","version":2,"type":"vote-cast","at":"2027-01-01T07:59:41.491Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"30f14515b28e17e1c8d307ea79a77f960181fe697655220c759bb68e2fca6120"}', '10523fe968dda514f8453851409633f141426aa7b054bfda78ba8453e4b202a2', '4a09241673e21e53a779aee19196e780a2ac560c157595d81766aeb9b3dab91c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', 3, '2027-01-01 07:59:41.491+00', 61, '948', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"LClEKYe7tRjXEK/F7wMuLg==","event":{"level":1,"to":["group:security","user:dave"],"trigger":"unreachable","deadline":"2035-12-30T07:59:41.481Z"}}', '{"approvalId":"01a2d042-ffa9-71f0-a836-3737159f0755","version":3,"type":"escalated","at":"2027-01-01T07:59:41.491Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"affc62a6f3ee414fcdcfb892933032e05450451a9ac3cded3aaf82b14e80feec"}', '4a09241673e21e53a779aee19196e780a2ac560c157595d81766aeb9b3dab91c', '2484f93d1267454a9071ab1f9e430311a24f6839d7324a2d2ad930882d4f0bcd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ffe4-7f63-bfa5-2bd6491786d7', 1, '2027-01-01 07:59:41.54+00', 62, '949', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HIwhCcLUYusa3B3WPw3J2Q==","event":{"id":"01a2d042-ffe4-7f63-bfa5-2bd6491786d7","request":{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.540Z","autoApproval":null}}', '{"approvalId":"01a2d042-ffe4-7f63-bfa5-2bd6491786d7","version":1,"type":"requested","at":"2027-01-01T07:59:41.540Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1970370fc049229ea2bac5ecb4793599cec69e291d13ffa4708c5fc87c7ad2fa"}', '0000000000000000000000000000000000000000000000000000000000000000', '57f116540d7e7a8b310ad89fc88bbbe82c29d30410e98f47c5bfbf8329dc59c8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ffe4-7f63-bfa5-2bd6491786d7', 2, '2027-01-01 07:59:41.577+00', 63, '950', 'decided', '{"type":"decided","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"voCxnqT1wf1d5j6fbApSeQ==","event":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null}}', '{"approvalId":"01a2d042-ffe4-7f63-bfa5-2bd6491786d7","version":2,"type":"decided","at":"2027-01-01T07:59:41.577Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"5fb827dc44547d7be425b671c995ae9b9ce47a1609d57d23fc4eda655a2b56ae"}', '57f116540d7e7a8b310ad89fc88bbbe82c29d30410e98f47c5bfbf8329dc59c8', 'e5bb787c420abb7bc5661cd6fff876b6e6e737bf6ba3bd25bc34f10cbc96175f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-003c-7ec5-b92d-dbb810b14443', 1, '2027-01-01 07:59:41.63+00', 64, '953', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"0hj5NGGA9JtoKwU+mCCiJQ==","event":{"id":"01a2d043-003c-7ec5-b92d-dbb810b14443","request":{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.630Z","autoApproval":null}}', '{"approvalId":"01a2d043-003c-7ec5-b92d-dbb810b14443","version":1,"type":"requested","at":"2027-01-01T07:59:41.630Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6d461789c4ad94c31684693c811aa2d4e14a3019adba2088829ab2e0cf35bb5a"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c54f4b882a7fec00346094fb88c266bc1934c33b548cab40f07c907d81135e77', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-003c-7ec5-b92d-dbb810b14443', 2, '2027-01-01 07:59:41.65+00', 65, '954', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"SzzQp873MqjZ7HWaVi6//g==","event":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null}}', '{"approvalId":"01a2d043-003c-7ec5-b92d-dbb810b14443","version":2,"type":"decided","at":"2027-01-01T07:59:41.650Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"6e10bcaf7c09c64b0e0054d7fe78f98ce47fb71130d8f93776ca754887f40f51"}', 'c54f4b882a7fec00346094fb88c266bc1934c33b548cab40f07c907d81135e77', '82c6b859925b743f7d756f4c7c48035ff73df6091d6446ac0fb2de7fa4493dbb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0063-7ee3-9821-9fe30efcd230', 1, '2027-01-01 07:59:41.668+00', 66, '956', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"MT4m9+zVK3Wn1KSa5sIk0g==","event":{"id":"01a2d043-0063-7ee3-9821-9fe30efcd230","request":{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.668Z","autoApproval":null}}', '{"approvalId":"01a2d043-0063-7ee3-9821-9fe30efcd230","version":1,"type":"requested","at":"2027-01-01T07:59:41.668Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"73c56baf8f50b24d0b55b5867dbbef451d83e944d39f9d64f97736183561f306"}', '0000000000000000000000000000000000000000000000000000000000000000', '890b7ecc3aa43843a01cd09ef083d1163e11c4a773c7235aac0ae0dcb711e3e4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0063-7ee3-9821-9fe30efcd230', 2, '2027-01-01 07:59:41.741+00', 67, '958', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"ZQqczat01EQ9jgXzmMEdmA==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"call":{}}}', '{"approvalId":"01a2d043-0063-7ee3-9821-9fe30efcd230","version":2,"type":"decided","at":"2027-01-01T07:59:41.741Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"7e7b5e7128fe91d403d0e2ff2933270e284f75c089c69ffdd26e83e42f850e54"}', '890b7ecc3aa43843a01cd09ef083d1163e11c4a773c7235aac0ae0dcb711e3e4', '0f279c385b002e259d5b77dd8274f42b37ef339c31d8cca63f5a2a60fce1d12f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fee1-7237-b45a-09074a581232', 2, '2027-01-01 07:59:41.775+00', 68, '959', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"lwXX5erHtdL3E1EKUT0EcA==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-fee1-7237-b45a-09074a581232","version":2,"type":"decided","at":"2027-01-01T07:59:41.775Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"32cadea2f0e009222df51c4aa91af41c589e6a289326036ed051b8a445add907"}', 'ecfec6997eca0d061aa74eb3ed27fcc4a2739e305fb7823f04b64973036aa209', 'd7afbd926d2cc46ff249dc59bf07cf2432b0b68c7304c502f777aa258f4faa6b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', 2, '2027-01-01 07:59:41.777+00', 69, '960', 'reminded', '{"type":"reminded","actor":null,"channel":null,"address":null,"key":null,"salt":"6k/WDbv+uXb/obosr9u9YA==","event":{"to":["user:bob@example.com"],"marks":1,"scheduled":true}}', '{"approvalId":"01a2d042-ff1b-7709-86e2-6a8b30141c27","version":2,"type":"reminded","at":"2027-01-01T07:59:41.777Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"627ddb56613383ed09cb06b0f2471bac11dfaee81753fc4fbcd5cb6b369d5722"}', '310b94d1781a0e3746a3e4573865b4efd74bb7b0189190cdea752a75b82334fe', '54d95ccca9a9fcf6c463f9fdca7703b7895858315597cf968e55dd11d8a8b094', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 1, '2027-01-01 07:59:41.837+00', 70, '962', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"sVNxYQh/FwG4DuOl3cc7gA==","event":{"id":"01a2d043-010d-7eb8-b7dc-7bbcdf2f69da","request":{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:41.837Z","autoApproval":null}}', '{"approvalId":"01a2d043-010d-7eb8-b7dc-7bbcdf2f69da","version":1,"type":"requested","at":"2027-01-01T07:59:41.837Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d190ce45fb4201d830efd06f51a316c80f0eb7759013a367df0af3a748ad867f"}', '0000000000000000000000000000000000000000000000000000000000000000', '759be020af9c4397bb706759b9a8e3316dd6b18bd50d2358d3e8f5c52588d329', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 2, '2027-01-01 07:59:41.857+00', 71, '963', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"U9uCVKjUB+kAVDe97tfuHw==","event":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"call":{}}}', '{"approvalId":"01a2d043-010d-7eb8-b7dc-7bbcdf2f69da","version":2,"type":"decided","at":"2027-01-01T07:59:41.857Z","verdict":null,"outcome":"rejected","cause":"override","stage":null,"payloadHash":"ba67f0273e3c083ce031a2e9210309d2293185f98772fa5da0ce559516a8b59d"}', '759be020af9c4397bb706759b9a8e3316dd6b18bd50d2358d3e8f5c52588d329', '9d500e2506b7f591c74637f11639f6222b33b761de4e752a50907d963205c771', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 4, '2027-01-01 07:59:44.583+00', 133, '1046', 'revoked', NULL, '{"approvalId":"01a2d043-0b75-7194-af71-74fe8768e125","version":4,"type":"revoked","at":"2027-01-01T07:59:44.583Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"124724bc8f3afb95905975a4e46c2bbc3c7ae86168c95dbd7299469e4c660ce3"}', '6755da6ec0004e58c895725ce6eb7bc16c2d28a68dcd2447738c4d04e2d87778', '136036bee0329753fd053b2e87fd5be97b052fc0ce58fe7abe4fb5e0bf73080f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-01d1-71fc-806a-a91aee9de9d8', 1, '2027-01-01 07:59:42.042+00', 73, '971', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"/CXL5wZP8Rm6JTSZLBpcQw==","event":{"id":"01a2d043-01d1-71fc-806a-a91aee9de9d8","request":{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.042Z","autoApproval":{"held":true,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"staging","held":true},{"path":"/costUsd","op":"ge","value":100,"actual":99.5,"held":false}]}}}', '{"approvalId":"01a2d043-01d1-71fc-806a-a91aee9de9d8","version":1,"type":"requested","at":"2027-01-01T07:59:42.042Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fcd0a1cec1c24cbb8468dd566ea99689a00b9a67901130dfc313e2922e599857"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c6d15d729c5ec4b78aafe6a97f508f57848d09f018dc65da5dee3394164e6f75', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-01d1-71fc-806a-a91aee9de9d8', 2, '2027-01-01 07:59:42.042+00', 74, '971', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"QE3kvgZyYwEcql3tjvHhEw==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-01d1-71fc-806a-a91aee9de9d8","version":2,"type":"decided","at":"2027-01-01T07:59:42.042Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"9ec86762a918fafa0e096ca0d86f92db2a7a55b8f89cfbc39f06a351e6f8b111"}', 'c6d15d729c5ec4b78aafe6a97f508f57848d09f018dc65da5dee3394164e6f75', 'b7431367b00760788a8db8d1ad1b8726048f8d0a34b88009dbbe6251230d939f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-fefc-74ce-9589-5879c545f4c2', 2, '2027-01-01 07:59:42.087+00', 75, '973', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jfpvXhIyceSs/vGO6rzQlQ==","event":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-fefc-74ce-9589-5879c545f4c2","version":2,"type":"decided","at":"2027-01-01T07:59:42.087Z","verdict":null,"outcome":"approved","cause":"timeout","stage":null,"payloadHash":"06b00629fbda14059a71b623d6dbb0041e9f83305ad63e15d0f936c8bc8a705f"}', '0024251f6cbf2964c20f7f1d1ccad06dc472764a3b0d942d3c0ad8437d6d0b1e', 'b0192e228903acf216bf91be03c8f55248a3280a67421e8d969a35f19f1894a2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-027b-7d16-8463-717116b07726', 1, '2027-01-01 07:59:42.203+00', 76, '974', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LIjHbPHtK3jw0T6Y13psPQ==","event":{"id":"01a2d043-027b-7d16-8463-717116b07726","request":{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.203Z","autoApproval":{"held":false,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"production","held":false},{"path":"/costUsd","op":"ge","value":100,"actual":1,"held":false}]}}}', '{"approvalId":"01a2d043-027b-7d16-8463-717116b07726","version":1,"type":"requested","at":"2027-01-01T07:59:42.203Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1b3dec7c7209fd8d9da2c71e54258e84767e86f87c4008a90c61eb0ac4e3e093"}', '0000000000000000000000000000000000000000000000000000000000000000', '5552ea86b52193cc6df2c797b0a4b78e658775803d99ddc30227b9173a00f433', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', 1, '2027-01-01 07:59:42.257+00', 77, '976', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"/JzOTStztswLLV4ENg8gog==","event":{"id":"01a2d043-02b1-7887-8bf1-3f5c2c3b38b9","request":{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.257Z","autoApproval":null}}', '{"approvalId":"01a2d043-02b1-7887-8bf1-3f5c2c3b38b9","version":1,"type":"requested","at":"2027-01-01T07:59:42.257Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"931c38df0a81f4d719a60f374deef013a8c73769102cac9a06b16e2676792fe4"}', '0000000000000000000000000000000000000000000000000000000000000000', '86bcb26ad30a22be142d15256748d2f293d8c0d26aff2fd576b7bc401a11f0a1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', 2, '2027-01-01 07:59:42.308+00', 78, '977', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wAjw5YEqgAjLoAEURBJJ3g==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[]}}', '{"approvalId":"01a2d043-02b1-7887-8bf1-3f5c2c3b38b9","version":2,"type":"vote-cast","at":"2027-01-01T07:59:42.308Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"006b5c9621429b59794566b0eb495035693be32c793e920b28f66786b6dc084d"}', '86bcb26ad30a22be142d15256748d2f293d8c0d26aff2fd576b7bc401a11f0a1', '5542a874f7ae96b29e0124e0830d97994aad948af73456ed4f44882e2a01ee21', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', 3, '2027-01-01 07:59:42.308+00', 79, '977', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"3C7r1Js4yEsLyHPu7YwPLw==","event":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-02b1-7887-8bf1-3f5c2c3b38b9","version":3,"type":"decided","at":"2027-01-01T07:59:42.308Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"578de0662e5c390e326ea1f122d8c0d44b5dd1011f4bbd3b64cf73ec54e086d7"}', '5542a874f7ae96b29e0124e0830d97994aad948af73456ed4f44882e2a01ee21', 'b5177364ee33d8eaf615a06e89a801742e18b2ccd3038f7fc46bade70f229414', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', 1, '2027-01-01 07:59:52.095+00', 176, '1133', 'requested', NULL, '{"approvalId":"01a2d043-291e-7613-bf76-31dd7ce4bfc0","version":1,"type":"requested","at":"2027-01-01T07:59:52.095Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"629010b54445a404ea16ed261b408f3a8b416f7aee23bf39b45920198a6d3134"}', '0000000000000000000000000000000000000000000000000000000000000000', '79310b4d64c93a366f21d1043acdf81b03160bbe485bfabd68fbbce437f849c0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', 1, '2027-01-01 07:59:42.333+00', 80, '978', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8wgm6dnb9yPvDUQvC/Ykfw==","event":{"id":"01a2d043-02fd-702c-999c-a19dc598013b","request":{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.333Z","autoApproval":null}}', '{"approvalId":"01a2d043-02fd-702c-999c-a19dc598013b","version":1,"type":"requested","at":"2027-01-01T07:59:42.333Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"62e813f4afd8bd28babd4b446b680f16d9bd7e4a5c403d808f3923662864f31f"}', '0000000000000000000000000000000000000000000000000000000000000000', '6d93934245d4ad9da29da3d5dc65fad8aece6f2daadfa76c9445d330041ecc5e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', 2, '2027-01-01 07:59:42.363+00', 81, '979', 'reminded', '{"type":"reminded","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"N5Iy0zEckC3O0zr1fjoLJQ==","event":{"to":["user:bob@example.com"],"marks":0,"scheduled":false}}', '{"approvalId":"01a2d043-02fd-702c-999c-a19dc598013b","version":2,"type":"reminded","at":"2027-01-01T07:59:42.363Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0cacc0f0da02a20498d33a2e7cf7e7f7d4d72aec02c06609a7e094890a65fa98"}', '6d93934245d4ad9da29da3d5dc65fad8aece6f2daadfa76c9445d330041ecc5e', '762af26482915a157cc4aafcebedf930bbe4c1096598cc4a22e0726b9f7761cc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', 1, '2027-01-01 07:59:42.395+00', 82, '980', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"YdBJ4rYOGXC7SulbE1RMsQ==","event":{"id":"01a2d043-033b-7c69-9652-c7110227daa5","request":{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.395Z","autoApproval":null}}', '{"approvalId":"01a2d043-033b-7c69-9652-c7110227daa5","version":1,"type":"requested","at":"2027-01-01T07:59:42.395Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"966e851a55745406bf9f3b6167495ddbe256f19c4dcacef23a6e0fcaffe9fc8b"}', '0000000000000000000000000000000000000000000000000000000000000000', '951bc87a52d7bc9348b27cdc6524826285a211dc2edd7c12efaad4844ab6b71f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', 2, '2027-01-01 07:59:42.395+00', 83, '980', 'delegated', '{"type":"delegated","actor":"user:away@example.com","channel":"api","address":null,"key":null,"salt":"aINxmvRN85kJoZGyCnh4YA==","event":{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"automatic":true}}', '{"approvalId":"01a2d043-033b-7c69-9652-c7110227daa5","version":2,"type":"delegated","at":"2027-01-01T07:59:42.395Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"639e88c4ef994e245d31629ef1ade9fc99b4f08b28315ef739366e06c5d6e24e"}', '951bc87a52d7bc9348b27cdc6524826285a211dc2edd7c12efaad4844ab6b71f', '6d189bce3ec3809483bee2eb932bb9e633f5103d1e4cec3dbc857363ae965981', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', 1, '2027-01-01 07:59:42.423+00', 84, '982', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WPZKINCxUVdpGWzpaqxwKg==","event":{"id":"01a2d043-0356-77c5-811e-2053a20178eb","request":{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:42.423Z","autoApproval":null}}', '{"approvalId":"01a2d043-0356-77c5-811e-2053a20178eb","version":1,"type":"requested","at":"2027-01-01T07:59:42.423Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0ead300c49c0ee91b202c7a40b0e09338d2832dd83e12c1b7e94cfc02342f6c7"}', '0000000000000000000000000000000000000000000000000000000000000000', '413130fd5399cc443b16ea82b0ed95d9afebe9e69125c42c3eec0f2436d596ad', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', 2, '2027-01-01 07:59:42.441+00', 85, '983', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"93IrouQ589lKpcr8NKs48w==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2d043-0356-77c5-811e-2053a20178eb","version":2,"type":"vote-cast","at":"2027-01-01T07:59:42.441Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1ed6408d75b1d7ad09bba0f083d0ab29957a70d1010001b4d1bedc43e22d6fee"}', '413130fd5399cc443b16ea82b0ed95d9afebe9e69125c42c3eec0f2436d596ad', 'a3c7d66fd39f87d1869579c62c4057f991a24cc4af403390740f8ec67a3c5472', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', 3, '2027-01-01 07:59:42.491+00', 86, '984', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"Os7kg0WwiC69QEiOjGErFA==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2027-01-01T07:59:42.543Z"}}', '{"approvalId":"01a2d042-ff1b-7709-86e2-6a8b30141c27","version":3,"type":"escalated","at":"2027-01-01T07:59:42.491Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b7e0fc7430d78d1bbd46543572d2d26d9563f8b3d22900a7dbebb7e60fb559e8"}', '54d95ccca9a9fcf6c463f9fdca7703b7895858315597cf968e55dd11d8a8b094', 'e375eeb778c53475c9e66935c31ead7730f0f95de0e0b4b3668468af82451f81', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', 3, '2027-01-01 07:59:42.481+00', 87, '984', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"pp0PhwErZV6JwK5zoKzoyg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2d043-0356-77c5-811e-2053a20178eb","version":3,"type":"vote-cast","at":"2027-01-01T07:59:42.481Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3030d13b0b9ea6fcb11a188a8926301326d2c953195ba3cc8db6dce09818821f"}', 'a3c7d66fd39f87d1869579c62c4057f991a24cc4af403390740f8ec67a3c5472', '027686785659b9724ca719df237d46015c189da0cd842fc7f23c72f473361d47', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', 4, '2027-01-01 07:59:42.481+00', 88, '984', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"dQo49PrFiS6P3Q+NH7r1Lg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0356-77c5-811e-2053a20178eb","version":4,"type":"decided","at":"2027-01-01T07:59:42.481Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"8baf34453b381dab1f3789c7ecc04b163edda3adc8dfd1617c2363efc1fb894b"}', '027686785659b9724ca719df237d46015c189da0cd842fc7f23c72f473361d47', 'a8ca88b1cca174465fc86e6997ef98663fcfc860952ebfc275e74c1ffd15dd2b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', 4, '2027-01-01 07:59:42.564+00', 89, '985', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"YXns4yxUZS2HtgeLLpBqhA==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d042-ff1b-7709-86e2-6a8b30141c27","version":4,"type":"decided","at":"2027-01-01T07:59:42.564Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"f4241ea5cbde634a41808665f1b864aa3b2fe83ed11c32ee25d60c8053477863"}', 'e375eeb778c53475c9e66935c31ead7730f0f95de0e0b4b3668468af82451f81', 'e161660ebf29da578a0a7f37575eef361a4c2e0372d7759e918e546f70c32f30', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', 1, '2027-01-01 07:59:42.533+00', 90, '985', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"D7I0BrpXOF8XLNt0i3ytRQ==","event":{"id":"01a2d043-03c5-7a0f-b8c7-ff31d850218e","request":{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"},"deadline":"2035-12-30T07:59:42.533Z","autoApproval":null}}', '{"approvalId":"01a2d043-03c5-7a0f-b8c7-ff31d850218e","version":1,"type":"requested","at":"2027-01-01T07:59:42.533Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4d49bf8cfbce7607bde73de78cf06f3817f5f5e6058d0e0c6fab4ae20f37b037"}', '0000000000000000000000000000000000000000000000000000000000000000', '7cf4c43d10af4a3d1e899af4d8ffd460b6855684d3f6754f704565cbbac078f6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', 2, '2027-01-01 07:59:42.593+00', 91, '987', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jdwFTuqEraBRaHqHJ7lwDg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-03c5-7a0f-b8c7-ff31d850218e","version":2,"type":"vote-cast","at":"2027-01-01T07:59:42.593Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b4943fd8eeaa663868cfe287a3e69bdbe603d5dbef29ceb1875649d14c552e17"}', '7cf4c43d10af4a3d1e899af4d8ffd460b6855684d3f6754f704565cbbac078f6', 'adf1c45c61afd3af01b49e4f992d3cd6d50b10b0c9dd6dfb29c2dd49c4b603d8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', 3, '2027-01-01 07:59:42.593+00', 92, '987', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"xCLK9U2gilhFkb/K+roWZg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-03c5-7a0f-b8c7-ff31d850218e","version":3,"type":"decided","at":"2027-01-01T07:59:42.593Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"650e8ae792e0375724fb4e49ff2460fd3387c6b5842e61d5faf4d26ce7520bc7"}', 'adf1c45c61afd3af01b49e4f992d3cd6d50b10b0c9dd6dfb29c2dd49c4b603d8', '9eb578848d79f9b49383d4e37bf573761e0ba295188ff15ab785d659fb144a58', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', 1, '2027-01-01 07:59:42.624+00', 93, '989', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"sp6hqlhlqekEX7ad/Rztjw==","event":{"id":"01a2d043-0420-7873-bd5c-f9f051843b00","request":{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"},"deadline":"2035-12-30T07:59:42.624Z","autoApproval":null}}', '{"approvalId":"01a2d043-0420-7873-bd5c-f9f051843b00","version":1,"type":"requested","at":"2027-01-01T07:59:42.624Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"754e35e7135eb90e6475d61398e437f6ae19251f9a2268d195ebe02880321602"}', '0000000000000000000000000000000000000000000000000000000000000000', '1bc20aaebc13869c09ae375d1fd08b5cb656f8f4fb641541e1eabb4ccea23d40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', 2, '2027-01-01 07:59:42.757+00', 94, '993', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"mfk8WRpt4MvnTvw2O0HkUA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0420-7873-bd5c-f9f051843b00","version":2,"type":"vote-cast","at":"2027-01-01T07:59:42.757Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"387a6d27b5b7b4d1b423ea4b3549bcedc5a8031dc33ad4f89f63da32f697a4b7"}', '1bc20aaebc13869c09ae375d1fd08b5cb656f8f4fb641541e1eabb4ccea23d40', '7458ecf839f5a337067db0ff7fc2215f21c2ec02b8a18c16f2a8ff70a46bee5f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', 3, '2027-01-01 07:59:42.757+00', 95, '993', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"T01CIPvYgTZXIuxAb97udQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0420-7873-bd5c-f9f051843b00","version":3,"type":"decided","at":"2027-01-01T07:59:42.757Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"5ee5bebd2ec6d426a2af9515813826acfd583a8e2afb448fcc3c31c609b1eacc"}', '7458ecf839f5a337067db0ff7fc2215f21c2ec02b8a18c16f2a8ff70a46bee5f', 'a2b27a16fcff8dc02f0ae39b818e1c3733bd0a2623288459c3e71250c15c1ef3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', 1, '2027-01-01 07:59:42.954+00', 96, '996', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"F8KWO8W4ptk2k1QrW1BOqw==","event":{"id":"01a2d043-0569-74d5-bbb5-226fd5166cd8","request":{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"},"deadline":"2035-12-30T07:59:42.954Z","autoApproval":null}}', '{"approvalId":"01a2d043-0569-74d5-bbb5-226fd5166cd8","version":1,"type":"requested","at":"2027-01-01T07:59:42.954Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d3b86f2c302b7afad8714dd1bb10454ed8c9c47c849b6078f82c3ed48545a6e2"}', '0000000000000000000000000000000000000000000000000000000000000000', 'af3873473ae03d0df1fb383d0d0de8a3bd1b49aaece19cd21c664ef1185fc876', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', 2, '2027-01-01 07:59:43.074+00', 97, '999', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"+hJocD+ONtcizQyOpJz2OA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0569-74d5-bbb5-226fd5166cd8","version":2,"type":"vote-cast","at":"2027-01-01T07:59:43.074Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"6f84de3f6051e8d6d492853d8cf77829aeee662b4715922594228a1b787f2b77"}', 'af3873473ae03d0df1fb383d0d0de8a3bd1b49aaece19cd21c664ef1185fc876', '29526a8bb600db79fbca96ac67ca1d34daae2622b3c0783834fb4c63e2b2ff88', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', 3, '2027-01-01 07:59:43.074+00', 98, '999', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ZkR7EnRDnd8pel6IWW//LA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0569-74d5-bbb5-226fd5166cd8","version":3,"type":"decided","at":"2027-01-01T07:59:43.074Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"4f0ec89bf02f076f70a4995a33169e5e75a0d276281c2b31b5228ca1fc87e553"}', '29526a8bb600db79fbca96ac67ca1d34daae2622b3c0783834fb4c63e2b2ff88', '0ba2c7800ee3bcd9112325e3c986c17d4328ddf4e45a179a636327a97ad84496', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 1, '2027-01-01 07:59:43.098+00', 99, '1001', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},"salt":"Vqw7+C122cjcYFTx7A2jfg==","event":{"id":"01a2d043-05f9-7b70-ab7e-34cc4403e9d2","request":{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:43.098Z","autoApproval":null}}', '{"approvalId":"01a2d043-05f9-7b70-ab7e-34cc4403e9d2","version":1,"type":"requested","at":"2027-01-01T07:59:43.098Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a92eefa8c6f5dcd08084705f3cc4288857b92187db919c4d05c168666fe0c86b"}', '0000000000000000000000000000000000000000000000000000000000000000', '29f4e6b8117804ad83688c0b68022ce0b2a2274c41c3db9440bc0d4c3da08ddb', '1055fe0d88e57e99a8f51bc3d599b200');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 2, '2027-01-01 07:59:43.137+00', 100, '1004', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},"salt":"6vipa0/YbKTKaHXuUmmKZQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-05f9-7b70-ab7e-34cc4403e9d2","version":2,"type":"vote-cast","at":"2027-01-01T07:59:43.137Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"ed8101aa1daebf2668f9f5b8b296c7088d9e850f860bc0bc266999e6343aabda"}', '29f4e6b8117804ad83688c0b68022ce0b2a2274c41c3db9440bc0d4c3da08ddb', 'ffe91134a88a2d4dde29db558287d932769f641f4a75ad057c1078b37418a2c8', 'b7b453fe9cac342e11ca88e2fb6218b6');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 3, '2027-01-01 07:59:43.161+00', 101, '1005', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"},"salt":"HMlMzXIOzJMJYv60RIIiYQ==","event":{"by":"user:ann@example.com","text":"Once"}}', '{"approvalId":"01a2d043-05f9-7b70-ab7e-34cc4403e9d2","version":3,"type":"commented","at":"2027-01-01T07:59:43.161Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"154e72e721a8943139c5cf0987432f66a5c06291d48c4f3a49b88af98de36689"}', 'ffe91134a88a2d4dde29db558287d932769f641f4a75ad057c1078b37418a2c8', 'b094206af39b9562d489f798f025abbb46ef48c037a56af5613d9ec6713804fd', '833805e502a2a044790deeb52120932b');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', 4, '2027-01-01 07:59:43.479+00', 105, '1013', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"hMaATR4ccsX2DsODPkpZWA==","event":{"versions":[1,2,3],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2d043-0653-73c6-b810-8d912b584deb","version":4,"type":"erased","at":"2027-01-01T07:59:43.479Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f3e153121d09288576062fb4f06f37d86e1521cab64e91f9cd11fc6cef4b7287"}', '804ec59401dd3da09417b16c6a0977a57ccb6f7a75a4066bbee6ed35b0854437', '9c8c64b92821a9324c8b655a2face65535cffc66732b967db565a414b82545c4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', 1, '2027-01-01 07:59:43.187+00', 102, '1006', 'requested', NULL, '{"approvalId":"01a2d043-0653-73c6-b810-8d912b584deb","version":1,"type":"requested","at":"2027-01-01T07:59:43.187Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"78a73a5f22c28a5c2e660bc4c2db52afe88a5573742f5a7cf172519447f61c24"}', '0000000000000000000000000000000000000000000000000000000000000000', '6fef8754e63b262769d0d98150c0151734690f2e0fee1a2870793290f3c02bf4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', 2, '2027-01-01 07:59:43.247+00', 103, '1008', 'vote-cast', NULL, '{"approvalId":"01a2d043-0653-73c6-b810-8d912b584deb","version":2,"type":"vote-cast","at":"2027-01-01T07:59:43.247Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"246e9a5f427ddcdb85998ece4e3df9b3d65d1e53593b2d0e78747582c639f61f"}', '6fef8754e63b262769d0d98150c0151734690f2e0fee1a2870793290f3c02bf4', '140f6fab5c522da97d16e7ec654cf599cd95b5efdf97242761734e85dea2cc4c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', 3, '2027-01-01 07:59:43.247+00', 104, '1008', 'decided', NULL, '{"approvalId":"01a2d043-0653-73c6-b810-8d912b584deb","version":3,"type":"decided","at":"2027-01-01T07:59:43.247Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"2e7593cae5ec39f997d19d6db97e0f1236eec783073e21ca809c7d34dcfadb8e"}', '140f6fab5c522da97d16e7ec654cf599cd95b5efdf97242761734e85dea2cc4c', '804ec59401dd3da09417b16c6a0977a57ccb6f7a75a4066bbee6ed35b0854437', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 1, '2027-01-01 07:59:43.695+00', 106, '1021', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"Gzkh+Si+eXAXSGKCYgidxQ==","event":{"id":"01a2d043-084d-798b-a29d-1c09fcdac6e2","request":{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:43.695Z","autoApproval":null}}', '{"approvalId":"01a2d043-084d-798b-a29d-1c09fcdac6e2","version":1,"type":"requested","at":"2027-01-01T07:59:43.695Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f672ef0ffca7aabb0e43b14dac84e5ccfd3c14fdab4f4da60c9251c6211c9c36"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a2e7a5490fd33f32e43c8bdec7cdf32d8b5f738bf396d46ed2dffdcadcfde7c3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 2, '2027-01-01 07:59:43.779+00', 107, '1023', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"u1e4XNlkTRuKD0iU8cFMmA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2d043-084d-798b-a29d-1c09fcdac6e2","version":2,"type":"vote-cast","at":"2027-01-01T07:59:43.779Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3b1edeefe6a4e6a96bdcef60707ff3deacfd40ddbb533110307b8bc085c2ece5"}', 'a2e7a5490fd33f32e43c8bdec7cdf32d8b5f738bf396d46ed2dffdcadcfde7c3', '134402aff18baa2a972cdfe0d6c546115328368c7b1736098c8f6127ab22a3c1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 3, '2027-01-01 07:59:43.779+00', 108, '1023', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"8eQRhODa5bG3CPfhDlt8sA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2d043-084d-798b-a29d-1c09fcdac6e2","version":3,"type":"decided","at":"2027-01-01T07:59:43.779Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"370f2d651691102a11f7fbfe98ac1cd3523d49e72ea8d3938ad426a42ef5c450"}', '134402aff18baa2a972cdfe0d6c546115328368c7b1736098c8f6127ab22a3c1', 'e3b82f04ce7d055976219d95bfffbb298ad45c64e5d9f42482a56d622471b89f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 4, '2027-01-01 07:59:43.945+00', 109, '1025', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"8xxeKYAuTCrhWPL+yMbXyA==","event":{"by":"01a2d043-08d9-77e5-9b7e-9435be53eca2"}}', '{"approvalId":"01a2d043-084d-798b-a29d-1c09fcdac6e2","version":4,"type":"allowance-used","at":"2027-01-01T07:59:43.945Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"79c30f1abde3613f12b96fa838e988e761ece42edfae57f38fc279c66b97bc8a"}', 'e3b82f04ce7d055976219d95bfffbb298ad45c64e5d9f42482a56d622471b89f', 'c2e4a26e01a1215bd37676111a2155a29bc0b2587cfbd2db5c1cdfc54531d312', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-08d9-77e5-9b7e-9435be53eca2', 1, '2027-01-01 07:59:43.981+00', 110, '1026', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"Ehs7lC1vuFhacSDl8du/fA==","event":{"id":"01a2d043-08d9-77e5-9b7e-9435be53eca2","request":{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:43.981Z","autoApproval":null}}', '{"approvalId":"01a2d043-08d9-77e5-9b7e-9435be53eca2","version":1,"type":"requested","at":"2027-01-01T07:59:43.981Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c58cbbf0d97c7ecc585b596971b7ad1c30dc7dc16ca0022231afef9d71d38056"}', '0000000000000000000000000000000000000000000000000000000000000000', '998eb03cbb7f7d80be443649c3cc13f119423ccc52b5ade98106b92a5a91aa97', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-08d9-77e5-9b7e-9435be53eca2', 2, '2027-01-01 07:59:43.981+00', 111, '1026', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"bHPJG1PfOxlcwT++fH5vKg==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2d043-084d-798b-a29d-1c09fcdac6e2"}}', '{"approvalId":"01a2d043-08d9-77e5-9b7e-9435be53eca2","version":2,"type":"decided","at":"2027-01-01T07:59:43.981Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"e22690e73b240858678f766f6c5654eba742f6329b09abecde160b73ceececb0"}', '998eb03cbb7f7d80be443649c3cc13f119423ccc52b5ade98106b92a5a91aa97', '7e35dc044fc0c105f5f3e591caa55e75a0e68493db7f778f515e324aa7bc3c90', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 5, '2027-01-01 07:59:44.06+00', 112, '1028', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"qS81P7s+3VFt5pT7cpYb+A==","event":{"by":"01a2d043-09a3-77fc-bf90-bb38abc2064c"}}', '{"approvalId":"01a2d043-084d-798b-a29d-1c09fcdac6e2","version":5,"type":"allowance-used","at":"2027-01-01T07:59:44.060Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"865603d26255c9ab365d7622a8777786d71a3e87d8acfd5d3da2b861370b6ee1"}', 'c2e4a26e01a1215bd37676111a2155a29bc0b2587cfbd2db5c1cdfc54531d312', 'cd85aad79865fcbcdb50df5a8daa0656c74dd2ca795c77cdef990b9e0b7f39de', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', 1, '2027-01-01 07:59:44.071+00', 113, '1029', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"lTQhIxDxBTS3kaTMhRWRPg==","event":{"id":"01a2d043-09a3-77fc-bf90-bb38abc2064c","request":{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.071Z","autoApproval":null}}', '{"approvalId":"01a2d043-09a3-77fc-bf90-bb38abc2064c","version":1,"type":"requested","at":"2027-01-01T07:59:44.071Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6fdb25d589d2027fb801494629111547d87a5eb758948f9328b8cb2bb19337eb"}', '0000000000000000000000000000000000000000000000000000000000000000', '50b8b7847b0ac60d3e5acf7e4de81de88ab1a96efe20e1e1a94de22acab105c5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', 2, '2027-01-01 07:59:44.071+00', 114, '1029', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"V6g5D3Czz7wOqZtdHTNkPw==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2d043-084d-798b-a29d-1c09fcdac6e2"}}', '{"approvalId":"01a2d043-09a3-77fc-bf90-bb38abc2064c","version":2,"type":"decided","at":"2027-01-01T07:59:44.071Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"6d4364e9fa5d97c282e113ae68032282ea6c3f3813b1b4b9cb2589359b263db1"}', '50b8b7847b0ac60d3e5acf7e4de81de88ab1a96efe20e1e1a94de22acab105c5', '6873ae47672172d8b239e91495f59abbca6a1036e44c5ca12df280e0a44de2e6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', 3, '2027-01-01 07:59:44.139+00', 115, '1030', 'revoked', '{"type":"revoked","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"3ao5ZtDBuS0UNvHV4rq6pg==","event":{"by":"user:agent","reason":"Wrong file"}}', '{"approvalId":"01a2d043-09a3-77fc-bf90-bb38abc2064c","version":3,"type":"revoked","at":"2027-01-01T07:59:44.139Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4f97b837b790c486a3eba7a05a76850502407e7758b512075990672094ae1fdc"}', '6873ae47672172d8b239e91495f59abbca6a1036e44c5ca12df280e0a44de2e6', '06ba0efa0058633013536d242a09880c5e282444223c101f93c273fff8219325', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 1, '2027-01-01 07:59:44.191+00', 116, '1032', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"PE5iHPryp4BOJK+QkbMdiQ==","event":{"id":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","request":{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.191Z","autoApproval":null}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":1,"type":"requested","at":"2027-01-01T07:59:44.191Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3900a060b9dadcbfd809f6239eb337d5cc424d0e753e4f220679016ec3049605"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a2042e4d0502024e23473aea3acdbc509cd381623249a7d8622b95dab72b58ee', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 2, '2027-01-01 07:59:44.211+00', 117, '1033', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wVl7MXqtqhnrSszpgVsuYg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.211Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"23406c5dfae1717fab91f68d856febaaa4e2891345559332aa41055a68d34122"}', 'a2042e4d0502024e23473aea3acdbc509cd381623249a7d8622b95dab72b58ee', '304e8dde63f3f242a142c113af9609b807f43b31056e76d7a0d576608db3f2d4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 3, '2027-01-01 07:59:44.211+00', 118, '1033', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"gRzo1fQw8nIB5Uv3lu+6MQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":3,"type":"decided","at":"2027-01-01T07:59:44.211Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"656bf2048c117b17793dd25fe3f34a69bb255483d3630a254d7dfd52375e6349"}', '304e8dde63f3f242a142c113af9609b807f43b31056e76d7a0d576608db3f2d4', 'ca49ee1517f7183dfa85a2b81ef542a6de6214ada914dce1eff12b53660e2c62', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 4, '2027-01-01 07:59:44.25+00', 119, '1034', 'allowance-ended', '{"type":"allowance-ended","actor":null,"channel":null,"address":null,"key":null,"salt":"IDonnn9aqZCQZYG1pyg/pg==","event":{"reason":"revocation"}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":4,"type":"allowance-ended","at":"2027-01-01T07:59:44.250Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9549e64f1cc99aeb707a6f579195d410a2e25a7797551ad2715d0be1d8907998"}', 'ca49ee1517f7183dfa85a2b81ef542a6de6214ada914dce1eff12b53660e2c62', 'a5d08461fc01d5bdc094ea9b9610d00629e16e36cef088935a4afb7cff838b95', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 5, '2027-01-01 07:59:44.25+00', 120, '1034', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ILvkq1Pl0GGAlsUbyPNJjg==","event":{"by":"user:bob@example.com","reason":"Too broad"}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":5,"type":"revoked","at":"2027-01-01T07:59:44.250Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"579932fe122df4da9601c1020092404886468c6fe617f4ba2ba1618edf2c54fa"}', 'a5d08461fc01d5bdc094ea9b9610d00629e16e36cef088935a4afb7cff838b95', '5803efb45ee6ec82c2f6bfc5a5905cf28e817413ec1f2a9ececc1be4ce3cf797', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 6, '2027-01-01 07:59:44.348+00', 121, '1036', 'commented', '{"type":"commented","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"IZwIl6ji7JfearJTepxjoA==","event":{"by":"user:agent","text":"After the revocation"}}', '{"approvalId":"01a2d043-0a3c-74b6-87d1-bccfa70fa04b","version":6,"type":"commented","at":"2027-01-01T07:59:44.348Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"14907d1bd118abc720ff7c06a6d3eb10183ade738eee01490a11586865d4ec28"}', '5803efb45ee6ec82c2f6bfc5a5905cf28e817413ec1f2a9ececc1be4ce3cf797', 'afa4873a86199ccd71ab5c1e98e26554beb5bf62df055aa52e8c0e4da6dccab2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b00-7cc7-adb4-7463f721ff46', 1, '2027-01-01 07:59:44.384+00', 122, '1037', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"FY0Lya6qU0ANZUfOQE4ogA==","event":{"id":"01a2d043-0b00-7cc7-adb4-7463f721ff46","request":{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.384Z","autoApproval":null}}', '{"approvalId":"01a2d043-0b00-7cc7-adb4-7463f721ff46","version":1,"type":"requested","at":"2027-01-01T07:59:44.384Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1c07e0ec85da91753adf12632875cf5a14feb3aaefdfcd7669534588e0d9808c"}', '0000000000000000000000000000000000000000000000000000000000000000', '6496db2de42639ed176675f28d27d69ea1fea60e762c9d2ed049472f06fa8d8f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b00-7cc7-adb4-7463f721ff46', 2, '2027-01-01 07:59:44.384+00', 123, '1037', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"c3GXGQ9GwCmlYBQQNoe/gQ==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null}}', '{"approvalId":"01a2d043-0b00-7cc7-adb4-7463f721ff46","version":2,"type":"decided","at":"2027-01-01T07:59:44.384Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"a137137fc73acc1acef313f9023911f728d8f2f02c6456ea88f24553a0b1407a"}', '6496db2de42639ed176675f28d27d69ea1fea60e762c9d2ed049472f06fa8d8f', '8f7d82ded43676d4bc865bed5f5c06ee619af8fe0d180344521fd72d52d5e92f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', 1, '2027-01-01 07:59:44.408+00', 124, '1038', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"lphqAuNCXD1phAmAwoo9dA==","event":{"id":"01a2d043-0b18-79a3-ab9b-355b90d4807f","request":{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.408Z","autoApproval":null}}', '{"approvalId":"01a2d043-0b18-79a3-ab9b-355b90d4807f","version":1,"type":"requested","at":"2027-01-01T07:59:44.408Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"30c003fffc49498d37faab369891f7ab25982c623f073da072d35860fc5808a2"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cab0a2e0965649a1cdc10e4702044b5651516e55b4441e2994c8bdaef8f10552', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', 2, '2027-01-01 07:59:44.422+00', 125, '1039', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rfwUVPXXGoj5CZsS1iYsXg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0b18-79a3-ab9b-355b90d4807f","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.422Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e3643c9b1f8198612bec79ead3ec5b04716da834d5ade9a3a014a712cede606b"}', 'cab0a2e0965649a1cdc10e4702044b5651516e55b4441e2994c8bdaef8f10552', '96409fcf93b11f255dfcbaac2f60ebe39396024765d3f6676a1bd4a895efe937', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', 3, '2027-01-01 07:59:44.422+00', 126, '1039', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"TfSJWrh/omfXtH812cNS+A==","event":{"stage":1}}', '{"approvalId":"01a2d043-0b18-79a3-ab9b-355b90d4807f","version":3,"type":"stage-opened","at":"2027-01-01T07:59:44.422Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"ff1cc0dc2117d06d5e650244596585295d474949a774d8119d6627e1dbf21f40"}', '96409fcf93b11f255dfcbaac2f60ebe39396024765d3f6676a1bd4a895efe937', 'f0013094c138f7668afc9093dcca6b0b8e3ea1065e0930cc7791f721db65c380', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', 1, '2027-01-01 07:59:44.455+00', 127, '1040', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rRgpGv5uChMm//AlrxapLg==","event":{"id":"01a2d043-0b47-793b-afb0-8f1c49d6ce63","request":{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.455Z","autoApproval":null}}', '{"approvalId":"01a2d043-0b47-793b-afb0-8f1c49d6ce63","version":1,"type":"requested","at":"2027-01-01T07:59:44.455Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d28900dc142a7250da2ec89093f013b7c8326e914edfb5ba6602e0d58a82f0f4"}', '0000000000000000000000000000000000000000000000000000000000000000', '13bc9cfa59bfe0b3b70bf4dd38e1f5b4968a8222a8a8fa3ccb213b366d269efd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', 2, '2027-01-01 07:59:44.476+00', 128, '1041', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xwQfr89+CRooH6OSvjU3JQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0b47-793b-afb0-8f1c49d6ce63","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.476Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"939748603de5dc2931ce9b5a2273ac5231b4706fca291b7224e6b96190250086"}', '13bc9cfa59bfe0b3b70bf4dd38e1f5b4968a8222a8a8fa3ccb213b366d269efd', 'a341014ef448c2d14c16d0c5d31e703d234658acdea7b1dd9dbfdc88668a1acf', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', 3, '2027-01-01 07:59:44.476+00', 129, '1041', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"W0Bktr+cFfS4ATuRT568lA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0b47-793b-afb0-8f1c49d6ce63","version":3,"type":"decided","at":"2027-01-01T07:59:44.476Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"687595dc2cce425b10c951e2c1c5a68490f3c538a4a3177380a5d52e6f857a98"}', 'a341014ef448c2d14c16d0c5d31e703d234658acdea7b1dd9dbfdc88668a1acf', 'c4a4e31f5161619471485d7814dad07fc50379fd90ad187a838e7c71c371dc4c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 5, '2027-01-01 07:59:44.627+00', 134, '1047', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"2pPFpVVr7WpV++3vTLxGJg==","event":{"versions":[1,2,3,4],"reason":"Asked for","call":{}}}', '{"approvalId":"01a2d043-0b75-7194-af71-74fe8768e125","version":5,"type":"erased","at":"2027-01-01T07:59:44.627Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fd10f4a87f24a1e9623aa77ea58e68ae709ef685a7f40c2d1f4a9498db11ea3a"}', '136036bee0329753fd053b2e87fd5be97b052fc0ce58fe7abe4fb5e0bf73080f', 'e413f07694f0617fa821b27acf12fd43bf4b8bc48b3cea0cc27f8ff396b47f7f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 1, '2027-01-01 07:59:44.501+00', 130, '1042', 'requested', NULL, '{"approvalId":"01a2d043-0b75-7194-af71-74fe8768e125","version":1,"type":"requested","at":"2027-01-01T07:59:44.501Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c4a7cb5d38fda66840c10ef1e64b24f666c6790213d4eed4ab5b5184acd1b419"}', '0000000000000000000000000000000000000000000000000000000000000000', '3a40703f97bc94db9a3a96b6835530d554cd924dd1ac17f1a139362294f6c056', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 2, '2027-01-01 07:59:44.528+00', 131, '1043', 'vote-cast', NULL, '{"approvalId":"01a2d043-0b75-7194-af71-74fe8768e125","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.528Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"03fe3e78194908b053e8f8c67d2fdad34352c5df43cdfbb9461dc163be2d2b0a"}', '3a40703f97bc94db9a3a96b6835530d554cd924dd1ac17f1a139362294f6c056', '288643189aedca117edd85ee49ac48cbed6d81fdcf970e469da1f8f7b05cb493', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', 1, '2027-01-01 07:59:44.669+00', 135, '1050', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"i0eYCW52dXLPd5+7R5X5jQ==","event":{"id":"01a2d043-0c1d-7144-85dd-a2900218103c","request":{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.669Z","autoApproval":null}}', '{"approvalId":"01a2d043-0c1d-7144-85dd-a2900218103c","version":1,"type":"requested","at":"2027-01-01T07:59:44.669Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c4ee9780add60ec3e9766a2d8fbd1f4e6f0cb9fc34a51b9dfe7d9095751cff29"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dde48fd426c145e1158e45c1a977196a651e356f3f3fa10f54059b76e7a427b3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', 2, '2027-01-01 07:59:44.712+00', 136, '1054', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"web","address":"127.0.0.1","key":null,"salt":"7IWOffjMKvd1mwNoq+P5qA==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"invitedBy":"user:oliver","signIn":{"method":"password","at":"2027-01-01T07:59:32.393Z"}},"person":"01a2d042-d654-75ee-a988-41589c347899"}', '{"approvalId":"01a2d043-0c1d-7144-85dd-a2900218103c","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.712Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"27f041b3d8bfd2563af86fe4018ab7c78edd14cc46c95bce36cc920592296db2"}', 'dde48fd426c145e1158e45c1a977196a651e356f3f3fa10f54059b76e7a427b3', 'ef57aaa7ad3115db73cb1013e6cf33b5d99ec79fd9a0cae5ae9c19fa99a8d146', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', 3, '2027-01-01 07:59:44.712+00', 137, '1054', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Sl/FHOKXCZKyst9VHe+5UQ==","event":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0c1d-7144-85dd-a2900218103c","version":3,"type":"decided","at":"2027-01-01T07:59:44.712Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"3191ea1ebccdee2c6a0c9b8f2298363cc5e7614a39c320830c33a0da5d4fb6ca"}', 'ef57aaa7ad3115db73cb1013e6cf33b5d99ec79fd9a0cae5ae9c19fa99a8d146', '2c45ad3301feb1007c8070b339690ebad773840208c03506639476f3dee2d5d1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', 1, '2027-01-01 07:59:44.811+00', 138, '1056', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"K6eaxHZEiFOuEy4UZb6Big==","event":{"id":"01a2d043-0ca8-7132-82c4-6168a0ac0351","request":{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]}],"workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.811Z","autoApproval":null}}', '{"approvalId":"01a2d043-0ca8-7132-82c4-6168a0ac0351","version":1,"type":"requested","at":"2027-01-01T07:59:44.811Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5d64682a2582a36c0c4dbc25777fc06279469713114b228c561f8d2d15c4f64c"}', '0000000000000000000000000000000000000000000000000000000000000000', '297addb47f639ca1ced2d15fc892f429081d59e96d22b40f45918603544a6b63', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', 1, '2027-01-01 07:59:44.885+00', 139, '1059', 'requested', '{"type":"requested","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"},"salt":"LoxMDFmnY4b4mOwr5yGbgw==","event":{"id":"01a2d043-0cee-7ac1-8b10-b805db9ca715","request":{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]}],"workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:44.885Z","autoApproval":null}}', '{"approvalId":"01a2d043-0cee-7ac1-8b10-b805db9ca715","version":1,"type":"requested","at":"2027-01-01T07:59:44.885Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fada016eae4a9fe559ca8100118a2afe81d557129b660073499897fa54c74713"}', '0000000000000000000000000000000000000000000000000000000000000000', '24413a77f3216ad2e2f4a4ede39bf008a3b871928300224c65cde8a499dee59b', 'e26df83fc5d39fa0f0dc761116c18af1');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', 2, '2027-01-01 07:59:44.915+00', 140, '1060', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"MgmbyBhei8fcNcfMLNgtmg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0cee-7ac1-8b10-b805db9ca715","version":2,"type":"vote-cast","at":"2027-01-01T07:59:44.915Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d67ef46e9dffefc3c4597e74029bdd4875239e4ff44b370b3aafa1a0d1f0494e"}', '24413a77f3216ad2e2f4a4ede39bf008a3b871928300224c65cde8a499dee59b', '056b870e4ece9d04420bb4bd868a75db7b6eb54fa21df57eec1806c25ecbc9c1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', 3, '2027-01-01 07:59:44.915+00', 141, '1060', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ofdnoLQ+XkF8j3kt1gYU3w==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0cee-7ac1-8b10-b805db9ca715","version":3,"type":"decided","at":"2027-01-01T07:59:44.915Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"94d76cd1eb0c31fea01275956037cbfb97480a043eb138e4ef9405f3430e6218"}', '056b870e4ece9d04420bb4bd868a75db7b6eb54fa21df57eec1806c25ecbc9c1', 'be7050743481cbf64845b88745c139b37e95801eb7f22806c5b68de9b6f83408', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', 4, '2027-01-01 07:59:45.176+00', 142, '1063', 'result-reported', '{"type":"result-reported","actor":"service:shop-deploy","channel":"api","address":"127.0.0.1","key":null,"salt":"DnSBZGjjROdAQXvZfvAoZQ==","event":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711"}}', '{"approvalId":"01a2d043-0cee-7ac1-8b10-b805db9ca715","version":4,"type":"result-reported","at":"2027-01-01T07:59:45.176Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cf8e54583d32156e91a5c4f781096c0fffc9712080c903b015d4630b8610dd9a"}', 'be7050743481cbf64845b88745c139b37e95801eb7f22806c5b68de9b6f83408', 'f4c472369a512eb87dd7685e6e6757f06a3cbc11e775428ef29ea7deb2ad1886', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 1, '2027-01-01 07:59:45.227+00', 143, '1065', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"tx/TMGDm39qpHwoVfTvcag==","event":{"id":"01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb","request":{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:45.227Z","autoApproval":null}}', '{"approvalId":"01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb","version":1,"type":"requested","at":"2027-01-01T07:59:45.227Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ee304a1ec31884de2c6a59d2e86bc079203a6fb69aa793b7c31ae4dd71c06d35"}', '0000000000000000000000000000000000000000000000000000000000000000', '8c6204cede7d10594dc36b20e4df725861014e7646c4012751edd926604f1c40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 2, '2027-01-01 07:59:45.246+00', 144, '1066', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QW2M7hDoTUrrw7rMg90NBQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb","version":2,"type":"vote-cast","at":"2027-01-01T07:59:45.246Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"785ec3b3041e3ec082db5939a2cb8a363204f24e8465275ad49f2a01b7169286"}', '8c6204cede7d10594dc36b20e4df725861014e7646c4012751edd926604f1c40', '9cfc0f869a22d86991dd29263cb49393a0e9dcde24ce8d59c07917b96d5ed8d5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 3, '2027-01-01 07:59:45.246+00', 145, '1066', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"3qi0X0vB9fM6v6yhIkK2dA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb","version":3,"type":"decided","at":"2027-01-01T07:59:45.246Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"a3439db64bf068484ee9824ac715ebd4f3c53a5d2c680fb60b7c9661153e5019"}', '9cfc0f869a22d86991dd29263cb49393a0e9dcde24ce8d59c07917b96d5ed8d5', '1309d481cedf2d8118c8aa1a55c01d06e7496cae605324f079968a5f5ec27edc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 4, '2027-01-01 07:59:45.295+00', 146, '1067', 'result-reported', '{"type":"result-reported","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"3tb5gEUwNN5VSrT8TQ9WCg==","event":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null}}', '{"approvalId":"01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb","version":4,"type":"result-reported","at":"2027-01-01T07:59:45.295Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"807efb07146ea2e414d4d29f2726efe9dd330294e5f6b95859a4fc74677ed2f4"}', '1309d481cedf2d8118c8aa1a55c01d06e7496cae605324f079968a5f5ec27edc', 'c5691da8cd4bd7473fe491f20fc70ba5f8bc366f526e829bd18227dd6cc0c75c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', 1, '2027-01-01 07:59:45.345+00', 147, '1069', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JdFI4G0jNJ1GEsUdSPUgYA==","event":{"id":"01a2d043-0ec1-7040-aaee-7e2050695766","request":{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:45.345Z","autoApproval":null}}', '{"approvalId":"01a2d043-0ec1-7040-aaee-7e2050695766","version":1,"type":"requested","at":"2027-01-01T07:59:45.345Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"56967e82d45157562f6d9b4d8d75661f29aa90ae75cd4ece5cc0a68c80e80fef"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e54fc4fe7de4fbecec12d8b79d4ddc51ae3e847fa2d00a33a9ce0bf81d7b8e8a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', 2, '2027-01-01 07:59:45.371+00', 148, '1070', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"6SmFdrjhvHwikNNDLBVNxQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-0ec1-7040-aaee-7e2050695766","version":2,"type":"vote-cast","at":"2027-01-01T07:59:45.371Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"db9e35b9e66b4b174ab39ed471a86fd25dc181d2752f27f957b95ee8be3f4500"}', 'e54fc4fe7de4fbecec12d8b79d4ddc51ae3e847fa2d00a33a9ce0bf81d7b8e8a', 'ef328ee82e22078a9703ff59b88b0d9529c47a5aa8b8e3d36f60d46253903fa1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', 2, '2027-01-01 07:59:51.799+00', 167, '1120', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"y5J+2thvVJrAA+3AlQvMhQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-27c9-7768-bc22-c16ea663a7f9","version":2,"type":"vote-cast","at":"2027-01-01T07:59:51.799Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"157097c3b2804317b1c80356368d48f7cfcd56533ac8b5c04e58f3a7b8f62800"}', 'c3daa17ed0790736f2f842ee7f38ffc3a0949f063c30ec417528eaab1ed2998b', 'c2dbab76cc651dcd3c5a9c80a3af92fb70990346c4ad4928c2b84f483c1276fb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', 3, '2027-01-01 07:59:51.799+00', 168, '1120', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"uOSD8c9OySoDIB219/G/UQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-27c9-7768-bc22-c16ea663a7f9","version":3,"type":"decided","at":"2027-01-01T07:59:51.799Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"2071a814824bc75eb0bc81136b21d24cd93fc4f982a27666903f903f1d9e3012"}', 'c2dbab76cc651dcd3c5a9c80a3af92fb70990346c4ad4928c2b84f483c1276fb', '5fa67084ac2d5fde4896c99fe80dd7625f9ae291d7fde54a9ef4958aaf14ffb6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', 1, '2027-01-01 07:59:51.091+00', 149, '1097', 'requested', '{"type":"requested","actor":"user:reporter@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Xp70nGXsKH1LhTdfZx3RBg==","event":{"id":"01a2d043-252f-7c5f-9b7d-df0d262fd577","request":{"title":"Manager was looked up 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.091Z","autoApproval":null},"person":"01a2d043-127d-711d-b147-bc3cc3777dfe"}', '{"approvalId":"01a2d043-252f-7c5f-9b7d-df0d262fd577","version":1,"type":"requested","at":"2027-01-01T07:59:51.091Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cbd4d96377d8526dc10820809a9f5ebde96779a432418641aadadb531e33a27b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dd47945f2590981d648bc27c34df7b9b24632acd47d51a17a8d026fe6cc00b93', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', 1, '2027-01-01 07:59:51.206+00', 150, '1099', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"+xAf1TEcirGVHhDDk0ecCQ==","event":{"id":"01a2d043-25a5-71d8-b13f-b78694a6ae74","request":{"title":"Fallbacks replace both lookups 1","description":null,"context":{"suffix": "unknown"},"contextHash":"sha256:0ed5e7c89feba68cf800be8c2e3a6e27ea6acfb1b089a9871874d19cffc7ebc7","workflowId":null,"jobId":null,"tags":{},"requester":"service:ci","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":null}],"fallback":["user:carol@example.com"]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":null}],"fallback":["group:platform"]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.206Z","autoApproval":null}}', '{"approvalId":"01a2d043-25a5-71d8-b13f-b78694a6ae74","version":1,"type":"requested","at":"2027-01-01T07:59:51.206Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"23398d5515eeabf70652943e463f78439de107bcfc7ad2f98c5d5117fcca3e14"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b894309714a04f46f8b0e708e96bbe9e7b889cde345f99e7666f371bc5258e86', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', 1, '2027-01-01 07:59:51.331+00', 151, '1101', 'requested', '{"type":"requested","actor":"user:reporter@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"AmBt/mK/Ll15Mm/4JsoIlQ==","event":{"id":"01a2d043-2620-7fa8-97ed-5ae580f100f4","request":{"title":"One alternative is half met 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.331Z","autoApproval":null},"person":"01a2d043-127d-711d-b147-bc3cc3777dfe"}', '{"approvalId":"01a2d043-2620-7fa8-97ed-5ae580f100f4","version":1,"type":"requested","at":"2027-01-01T07:59:51.331Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8b7cb1f957fc4c542078b1bbd4f6c64904c006ff13ef1cb09575220f55525f65"}', '0000000000000000000000000000000000000000000000000000000000000000', '0c94b7dbac4e45dcaec14a2f4e3f755587e823733129fb6ec6cb16842e22e53c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', 2, '2027-01-01 07:59:51.394+00', 152, '1103', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Xp6J5nrM2wqBPthyl4CV+A==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:local@example.com"],"says":[],"invitedBy":"user:oliver"},"person":"01a2d042-d654-75ee-a988-41589c347899"}', '{"approvalId":"01a2d043-2620-7fa8-97ed-5ae580f100f4","version":2,"type":"vote-cast","at":"2027-01-01T07:59:51.394Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3c7e1e0ab212ec8821445443a0db3fc20ca3e1690461be3d7697d23ba71b5ff0"}', '0c94b7dbac4e45dcaec14a2f4e3f755587e823733129fb6ec6cb16842e22e53c', '6bb4ff3498da52519c9da4574571555e17fe72fa5d9f19c28954fd346b31b431', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', 3, '2027-01-01 07:59:51.394+00', 153, '1103', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"oK4/Yk2lnZodiaNEBIITOg==","event":{"stage":1}}', '{"approvalId":"01a2d043-2620-7fa8-97ed-5ae580f100f4","version":3,"type":"stage-opened","at":"2027-01-01T07:59:51.394Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"4f679cf92457cdc7adec2c01e0ddb0073107c0594e366d270ff58d78e7c43383"}', '6bb4ff3498da52519c9da4574571555e17fe72fa5d9f19c28954fd346b31b431', '719d26c38947a1e5e02378e210ef97bd01fa90a2fe40a0ae6dd8644ba27cc79f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', 4, '2027-01-01 07:59:51.415+00', 154, '1104', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"NLexTlU3J2FxfmY0YBzjlw==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2d043-2620-7fa8-97ed-5ae580f100f4","version":4,"type":"vote-cast","at":"2027-01-01T07:59:51.415Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"568ef96cf91b207f4f1e0f6e6df3f7a1eb43921843cbdcb4ebb2471afcfb6462"}', '719d26c38947a1e5e02378e210ef97bd01fa90a2fe40a0ae6dd8644ba27cc79f', '579a75ca356202229b8a93e8a4262268305318fac0fc99efe72187330b30add0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', 1, '2027-01-01 07:59:51.481+00', 155, '1106', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4aUN6cogPcu2IlEY5JQ/KQ==","event":{"id":"01a2d043-26b9-7dea-886b-814c57a22d4b","request":{"title":"One approval counts twice 1","description":null,"context":{"area": "keys"},"contextHash":"sha256:df4092497cd384064d662606b121b8c45342b1f6811754cf0fc3a4d1322e9eef","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["user:bob@example.com","user:carol@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":true,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"keys","held":true}]},"applies":true}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.481Z","autoApproval":null}}', '{"approvalId":"01a2d043-26b9-7dea-886b-814c57a22d4b","version":1,"type":"requested","at":"2027-01-01T07:59:51.481Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e9e32e6b631855bfdc48e82313103df087b8b9267cc0da8e680bcd1f34f4f2f9"}', '0000000000000000000000000000000000000000000000000000000000000000', '26f7f1e0a2aebc1ced47d129191a09e9e8ba76c1462031f5aa7eedb389a8cea5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', 2, '2027-01-01 07:59:51.536+00', 156, '1107', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4HLXk19CaLJlDnGBKcVn0A==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-26b9-7dea-886b-814c57a22d4b","version":2,"type":"vote-cast","at":"2027-01-01T07:59:51.536Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"dcceddfcee5069d3136de26bc177bc41108ade3b217d21122933a7f478fab52d"}', '26f7f1e0a2aebc1ced47d129191a09e9e8ba76c1462031f5aa7eedb389a8cea5', 'a8776f7fbdd3ff248b226e1beb82bda250f1e58a605b8c5891f4d1b83c5973ad', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', 3, '2027-01-01 07:59:51.536+00', 157, '1107', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jfY7rps7LfbPuyKmPBeWFw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-26b9-7dea-886b-814c57a22d4b","version":3,"type":"decided","at":"2027-01-01T07:59:51.536Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"6002333742e212388ea707a18dc206fb93163aff23ce672384b040c4f84c593f"}', 'a8776f7fbdd3ff248b226e1beb82bda250f1e58a605b8c5891f4d1b83c5973ad', '65575a10362469c22a6ff5229927f57659ac87d4560aa66f799fe0c4620c87dc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', 1, '2027-01-01 07:59:51.553+00', 158, '1108', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"E+7s8jMI/l5TFcfBcenoBA==","event":{"id":"01a2d043-2701-7a05-bd17-d6a9ac6f2ea3","request":{"title":"Conditional rule does not apply 1","description":null,"context":{"area": "docs"},"contextHash":"sha256:6b2685bfce705b94f30c3cdc7f9be480e42562755a055649b996b7cc44aa82d9","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":false,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"docs","held":false}]},"applies":false}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.553Z","autoApproval":null}}', '{"approvalId":"01a2d043-2701-7a05-bd17-d6a9ac6f2ea3","version":1,"type":"requested","at":"2027-01-01T07:59:51.553Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"abae3a75f4b37cd9065a5653a655a3587612d78fbc6c6a7d7f9730f59a25fd3c"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dd48c8e5e5502bf5baf7058222983460526be0827c784e22d99306ea60692b32', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-271c-7781-988f-2614b46b30bb', 1, '2027-01-01 07:59:51.58+00', 159, '1109', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ZGzUWleFNBH9HdNv2KJl+g==","event":{"id":"01a2d043-271c-7781-988f-2614b46b30bb","request":{"title":"Command is allowed 1","description":null,"context":{"command": "git status -s"},"contextHash":"sha256:b86aca14032cce25d62e8830634d5f1bf95be1fd57f521c19635a0d8a01f2a40","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status -s","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.580Z","autoApproval":{"held":true,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"git status -s","held":true}]}}}', '{"approvalId":"01a2d043-271c-7781-988f-2614b46b30bb","version":1,"type":"requested","at":"2027-01-01T07:59:51.580Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"23ebf8b0e51aadac047b5267aad1e39b36f56a933b10a351ee3b85a4cd340c99"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b22b1c8a2a179f6aaa45d27f15b802c230e1c4554f7853754a64a32da82e78b9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-271c-7781-988f-2614b46b30bb', 2, '2027-01-01 07:59:51.58+00', 160, '1109', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ezHHfCmEu+1miA2dpZK6jw==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-271c-7781-988f-2614b46b30bb","version":2,"type":"decided","at":"2027-01-01T07:59:51.580Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"56f1f6853bec5e461d3edee0b18f5d469560f4e32102570117e955a1df418a49"}', 'b22b1c8a2a179f6aaa45d27f15b802c230e1c4554f7853754a64a32da82e78b9', 'faf783e63507b2c8a88269fba695264a6b69575a4072827fc2b19651c4fd972d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', 2, '2027-01-01 07:59:52.126+00', 177, '1134', 'vote-cast', NULL, '{"approvalId":"01a2d043-291e-7613-bf76-31dd7ce4bfc0","version":2,"type":"vote-cast","at":"2027-01-01T07:59:52.126Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"465399828eefb36b2feecf37871259383470de2145dd52bbbdadfb043941a847"}', '79310b4d64c93a366f21d1043acdf81b03160bbe485bfabd68fbbce437f849c0', '0c76266ed7aaf97b4c515ab82451404a69b2dd0a9cafee4a5faef346ebe009f7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2731-7d20-b2df-77e39a929d3f', 1, '2027-01-01 07:59:51.601+00', 161, '1110', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"mRP+01sFcEA15eP56xNGbg==","event":{"id":"01a2d043-2731-7d20-b2df-77e39a929d3f","request":{"title":"Command is not allowed 1","description":null,"context":{"command": "git status; make deploy"},"contextHash":"sha256:bf127c950b295ef79973e100af221933fc22b5ec17c647c34c16a27043e8ccab","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status; make deploy","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.601Z","autoApproval":{"held":false,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"git status; make deploy","held":false}]}}}', '{"approvalId":"01a2d043-2731-7d20-b2df-77e39a929d3f","version":1,"type":"requested","at":"2027-01-01T07:59:51.601Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4d91e23991a7cce081ff45a282778fbb4ef266d62805b72e1bdb684f6708eaa6"}', '0000000000000000000000000000000000000000000000000000000000000000', '7d1cfb958be0260837608afe67f2e84cf6e221561da9cb314d468e7334418689', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2741-72b4-8b52-a9d9658ab2ea', 1, '2027-01-01 07:59:51.618+00', 162, '1112', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8PwKvI0b5IeZwawBJ0ES8g==","event":{"id":"01a2d043-2741-72b4-8b52-a9d9658ab2ea","request":{"title":"Command is rejected by a POSIX pattern 1","description":null,"context":{"command": "sudo make deploy"},"contextHash":"sha256:9c2d2111f73e0d5e218e118a4b498eff95253dd59708576592654338ec628272","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":true,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"sudo make deploy","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.618Z","autoApproval":{"held":false,"findings":[{"path":"/command","op":"runsOnly","value":["git status"],"actual":"sudo make deploy","held":false}]}}}', '{"approvalId":"01a2d043-2741-72b4-8b52-a9d9658ab2ea","version":1,"type":"requested","at":"2027-01-01T07:59:51.618Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"91510fee96032d8d539d7d98560017966cc01a41167f554856a3ed6d82f7da30"}', '0000000000000000000000000000000000000000000000000000000000000000', '34f496b63610876011b66a105237e3312264d72265e0fee9441699f905678e9c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2741-72b4-8b52-a9d9658ab2ea', 2, '2027-01-01 07:59:51.618+00', 163, '1112', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Rx4LMTY+Sm+8n25dz5Q48Q==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never as root.","inputs":null}}', '{"approvalId":"01a2d043-2741-72b4-8b52-a9d9658ab2ea","version":2,"type":"decided","at":"2027-01-01T07:59:51.618Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"46ead821dd7371df57b2a104878f68a7eb5b3e0ac3b6c96aa086b905ee2a2a57"}', '34f496b63610876011b66a105237e3312264d72265e0fee9441699f905678e9c', '02e9af360d1d71b95b5488a0b224bd60816362ef2537b4610bab8b3063469351', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-275a-7fab-ac97-7afcd5636054', 1, '2027-01-01 07:59:51.646+00', 164, '1113', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"erkqjJLCWnwMt3HmA1bHfA==","event":{"id":"01a2d043-275a-7fab-ac97-7afcd5636054","request":{"title":"Overridden with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.646Z","autoApproval":null}}', '{"approvalId":"01a2d043-275a-7fab-ac97-7afcd5636054","version":1,"type":"requested","at":"2027-01-01T07:59:51.646Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"39c576aa4d0005e2d7af0eadc88c869d2cfc0ccb6e5f42ce0e913da5ed425535"}', '0000000000000000000000000000000000000000000000000000000000000000', '1379b111809faac9394d3def7c5637e4056ae6e6a4114d492cccf53ddd517ffc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-275a-7fab-ac97-7afcd5636054', 2, '2027-01-01 07:59:51.685+00', 165, '1116', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"3UrEWK4LmlCtucxU8mur1w==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 9","inputs":{"amount":300},"call":{}}}', '{"approvalId":"01a2d043-275a-7fab-ac97-7afcd5636054","version":2,"type":"decided","at":"2027-01-01T07:59:51.685Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"5a67967e30987c94fda42d64b81b6569f3efdfa1b96d3882471a89c00c98c4e4"}', '1379b111809faac9394d3def7c5637e4056ae6e6a4114d492cccf53ddd517ffc', 'c44d0d7e17dc43e433071139d5f248020220b167479ff5821d7f774232b1cdb3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', 1, '2027-01-01 07:59:51.753+00', 166, '1118', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"qo/1dim5XT+kT17PmKemjA==","event":{"id":"01a2d043-27c9-7768-bc22-c16ea663a7f9","request":{"title":"Collected and revoked 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.753Z","autoApproval":null}}', '{"approvalId":"01a2d043-27c9-7768-bc22-c16ea663a7f9","version":1,"type":"requested","at":"2027-01-01T07:59:51.753Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0466cd31b3461c520ba43c9b52353e558eeec05e1e12763a060c0e35f0da0546"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c3daa17ed0790736f2f842ee7f38ffc3a0949f063c30ec417528eaab1ed2998b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', 4, '2027-01-01 07:59:51.863+00', 169, '1124', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Vc55iNygcQbJHTW3fqZr6w==","event":{"by":"user:bob@example.com","reason":"Too late"}}', '{"approvalId":"01a2d043-27c9-7768-bc22-c16ea663a7f9","version":4,"type":"revoked","at":"2027-01-01T07:59:51.863Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0fcc4d3f98f0295bd830710e316188d0a50cdf68cf6d62020c9db7d517b3c175"}', '5fa67084ac2d5fde4896c99fe80dd7625f9ae291d7fde54a9ef4958aaf14ffb6', '0d431e720c55d742ad8a408c669f711ec23e0c9230a4f488025df6f3ee7e9085', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-285c-73e0-b16d-011608abafff', 1, '2027-01-01 07:59:51.9+00', 170, '1125', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"bvPhX+/VdMl/40FZ6UfwMg==","event":{"id":"01a2d043-285c-73e0-b16d-011608abafff","request":{"title":"Collected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:51.900Z","autoApproval":null}}', '{"approvalId":"01a2d043-285c-73e0-b16d-011608abafff","version":1,"type":"requested","at":"2027-01-01T07:59:51.900Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cbd99dd4365f649461ccc11205ea034b3c9069fbe036490997a290a06fc5afaa"}', '0000000000000000000000000000000000000000000000000000000000000000', '2957b083c66a659d89b52599d13456c33fe923a42391ff5cc4689ecd79bdd8b7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-285c-73e0-b16d-011608abafff', 2, '2027-01-01 07:59:51.929+00', 171, '1126', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gjkVAKJd/dXXB3SopLuw2Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-285c-73e0-b16d-011608abafff","version":2,"type":"vote-cast","at":"2027-01-01T07:59:51.929Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b2f84853d302a9eb202f6b83f9312a67104d72fb7d758204dc81ef03c2df735c"}', '2957b083c66a659d89b52599d13456c33fe923a42391ff5cc4689ecd79bdd8b7', '7eb9380a1562f59689ed19829615e2d3867818aefb584697f317a55a768e6531', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-285c-73e0-b16d-011608abafff', 3, '2027-01-01 07:59:51.929+00', 172, '1126', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"De0HbBwlP8wBDIUNqfwqQg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-285c-73e0-b16d-011608abafff","version":3,"type":"decided","at":"2027-01-01T07:59:51.929Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"249906243fe92f88bb9e96cc410f65deb1195cb6058b235729776ee4f3ee6491"}', '7eb9380a1562f59689ed19829615e2d3867818aefb584697f317a55a768e6531', 'f47e0640e2b1fc726915a837dee6db5d0005c16783459b7dcb64cba4dc78dcd5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', 1, '2027-01-01 07:59:52.009+00', 173, '1130', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"aAG6qGLmMBdKCqhHbkHwQw==","event":{"id":"01a2d043-28c7-79e7-b47b-472e58a62749","request":{"title":"Lists a person who is erased 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:leaver@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:52.009Z","autoApproval":null}}', '{"approvalId":"01a2d043-28c7-79e7-b47b-472e58a62749","version":1,"type":"requested","at":"2027-01-01T07:59:52.009Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9b7c1f3b29f31007b13eb2a5c6d6cee24dab15d20c612882fa61281d3657d2ea"}', '0000000000000000000000000000000000000000000000000000000000000000', '11c74b51a521ebf18de71b44107ebee466cbb89c309300c7693327cf396ae95d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', 2, '2027-01-01 07:59:52.039+00', 174, '1131', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QxmQu82s33LbvwNHJRRRVg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-28c7-79e7-b47b-472e58a62749","version":2,"type":"vote-cast","at":"2027-01-01T07:59:52.039Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"987b584b7e0346ad07f29b336e199a2131d0a361725634fd59d5e9c0e38010db"}', '11c74b51a521ebf18de71b44107ebee466cbb89c309300c7693327cf396ae95d', 'd9b2209da6c7d726e5543dc6dcfa77a95ef8ba03629fe5fb44959922ab997160', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', 3, '2027-01-01 07:59:52.039+00', 175, '1131', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"pyH/b2SqRK8zDhVm/uylNw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-28c7-79e7-b47b-472e58a62749","version":3,"type":"decided","at":"2027-01-01T07:59:52.039Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"bd74b0a08515e26bc3db33aee5e837b69be53af30fdc80bacc8a589de964a3d1"}', 'd9b2209da6c7d726e5543dc6dcfa77a95ef8ba03629fe5fb44959922ab997160', '159b4a226bd83cee9071989e355d34179ff33ee323bf18468fea23baf7fb3ec6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', 1, '2027-01-01 07:59:52.178+00', 179, '1137', 'requested', '{"type":"requested","actor":"user:held@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"YOfCp6Y/lQ26JsuWt5llYA==","event":{"id":"01a2d043-2972-723c-911d-6a5f64166bf7","request":{"title":"Erasure waits for a legal hold 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:held@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:52.178Z","autoApproval":null}}', '{"approvalId":"01a2d043-2972-723c-911d-6a5f64166bf7","version":1,"type":"requested","at":"2027-01-01T07:59:52.178Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8784293201d2f8684afa74575a50816d21aa67565e935ce5348cdeb182b5aaa7"}', '0000000000000000000000000000000000000000000000000000000000000000', '2264adb479a41c65fae79f2ea1a0e4ddfcfc236658ffa0d1182c6d1d7acc76af', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', 2, '2027-01-01 07:59:52.201+00', 180, '1138', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"XAhOhqy5Yvh9AM1wYZeRQQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2d043-2972-723c-911d-6a5f64166bf7","version":2,"type":"vote-cast","at":"2027-01-01T07:59:52.201Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c5fe883dd938de10174abe67ad03b4b850475cd059127283d36627c2fc7f86b3"}', '2264adb479a41c65fae79f2ea1a0e4ddfcfc236658ffa0d1182c6d1d7acc76af', '37789bba28e701a54685bb2eba75183e3dd9316b29f27b2495d392ece18124ff', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', 3, '2027-01-01 07:59:52.201+00', 181, '1138', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"RaWcIwMeVUzSONMNo56X+Q==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-2972-723c-911d-6a5f64166bf7","version":3,"type":"decided","at":"2027-01-01T07:59:52.201Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"36eeae97ee30d015cb19f3f4ab176fd0a4f6ce5cac0c9804e6b77c691d753364"}', '37789bba28e701a54685bb2eba75183e3dd9316b29f27b2495d392ece18124ff', 'f6ac7843f5975661abb0cddc79b1abb9a2ad1117f1a1df7714956509dd2edd31', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-29a1-7d91-99e0-a2e4b38e9a28', 1, '2027-01-01 07:59:52.226+00', 182, '1139', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"k9J9TtWaNvyfI2BBgM4Hxw==","event":{"id":"01a2d043-29a1-7d91-99e0-a2e4b38e9a28","request":{"title":"Timeout approves one stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-02T07:59:52.226Z","autoApproval":null}}', '{"approvalId":"01a2d043-29a1-7d91-99e0-a2e4b38e9a28","version":1,"type":"requested","at":"2027-01-01T07:59:52.226Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1ea05913aa325c2c01bed72250ea51e1c1e236fac01b6c8cdd0894f29d612af3"}', '0000000000000000000000000000000000000000000000000000000000000000', '371aba04ea977aa02ceda4c873de808861446beae85bf065631f0d42ace01ea1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', 1, '2027-01-01 07:59:52.251+00', 183, '1140', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"c4lVIRAcKa8iMzljTT//cw==","event":{"id":"01a2d043-29b8-70a6-b329-a4fea94b4ee3","request":{"title":"Timeout approves in the first stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-02T07:59:52.251Z","autoApproval":null}}', '{"approvalId":"01a2d043-29b8-70a6-b329-a4fea94b4ee3","version":1,"type":"requested","at":"2027-01-01T07:59:52.251Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7c957ad4d57178361007bb5a95b4e43d3c87c8fe42a04ad03795475bb767bcc8"}', '0000000000000000000000000000000000000000000000000000000000000000', '98abbc891c0b225e009981db1bcbbb9168ece6097640bf91ae4c8005f171124b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', 4, '2027-01-01 07:59:53.175+00', 192, '1158', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"p9IxLfxgZABXuFGim0WjFA==","event":{"versions":[1,2,3],"reason":"Asked for"}}', '{"approvalId":"01a2d043-291e-7613-bf76-31dd7ce4bfc0","version":4,"type":"erased","at":"2027-01-01T07:59:53.175Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d126624cec8f5fcfea5a10fa483ea3bfce3567fa38cb09df8724b4e406834fe9"}', '22a8c203791937f28ffd0ff5b8e2f7c1a1fd5f1b26aa00267505ebd7e7a64f54', 'eb49da5574bd620d95c87061d54ade32b5fee0e2fdc29273d5369ea2425aeac1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', 1, '2027-01-01 07:59:52.29+00', 184, '1142', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"cYcEzzvR5zckCESIpDJm9w==","event":{"id":"01a2d043-29e1-725b-87f4-94b6d613c86e","request":{"title":"Timeout approves in the last stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-02T07:59:52.290Z","autoApproval":null}}', '{"approvalId":"01a2d043-29e1-725b-87f4-94b6d613c86e","version":1,"type":"requested","at":"2027-01-01T07:59:52.290Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"94e0009dbb969faeb86acec9bf6ebbb7f951dab882ec48e8d44f1b610f3a0136"}', '0000000000000000000000000000000000000000000000000000000000000000', '590d4cc8161528c014bff21c7d33cb15eed5cc7c6469948f23030e0365bf89e1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', 2, '2027-01-01 07:59:52.327+00', 185, '1143', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"80cVaDpvlFXC7Fiz8nTw5A==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2d043-29e1-725b-87f4-94b6d613c86e","version":2,"type":"vote-cast","at":"2027-01-01T07:59:52.327Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"f712fec1559c504be05a197f4f067dd34f6e893a71073c120858f9b69a6e8d49"}', '590d4cc8161528c014bff21c7d33cb15eed5cc7c6469948f23030e0365bf89e1', '1f0708b8bfbb1fb9977ff50a850d6f57c4abd246809cca2deef9184107f92f29', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', 3, '2027-01-01 07:59:52.327+00', 186, '1143', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"Ezkx2a7WYRngpiSJCaSjEQ==","event":{"stage":1,"deadline":"2027-01-02T07:59:52.327Z"}}', '{"approvalId":"01a2d043-29e1-725b-87f4-94b6d613c86e","version":3,"type":"stage-opened","at":"2027-01-01T07:59:52.327Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"864b14ed119ee0e43a339fd45fd92714735093b205ea8a06c083340d773a0432"}', '1f0708b8bfbb1fb9977ff50a850d6f57c4abd246809cca2deef9184107f92f29', '268318dfad1da712d20aeb978a9a83fe409365173c3b95415dfcb97ac605b7a8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', 1, '2027-01-01 07:59:52.378+00', 187, '1145', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"0dP9AnsxcZY0lQDzpGX6VQ==","event":{"id":"01a2d043-2a3a-78a7-a59c-444c283cc213","request":{"title":"Each stage has its time, and the first is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-02T07:59:52.378Z","autoApproval":null}}', '{"approvalId":"01a2d043-2a3a-78a7-a59c-444c283cc213","version":1,"type":"requested","at":"2027-01-01T07:59:52.378Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9dff0cb446dc7b308e16400cf21fc2cb7a772e049f1183ce9eff701b9a2e2dd4"}', '0000000000000000000000000000000000000000000000000000000000000000', '9766cb8ec2bd384793c3c6e9c7450d999194b4f10a18f2d903332b7b06e1b1df', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 1, '2027-01-01 07:59:52.397+00', 188, '1146', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"puzuTB0LcFUYHliqziOxGA==","event":{"id":"01a2d043-2a4d-7a82-84ee-73c1e91cf6c4","request":{"title":"Each stage has its time, and the last is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-02T07:59:52.397Z","autoApproval":null}}', '{"approvalId":"01a2d043-2a4d-7a82-84ee-73c1e91cf6c4","version":1,"type":"requested","at":"2027-01-01T07:59:52.397Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0f9acd69fb4c57120b7278ef77e99129b1b2f215f73651addbbf2c68e7ece697"}', '0000000000000000000000000000000000000000000000000000000000000000', '6496ea80863d5eb546e9a708d46a63e18126fd82a0c28ded371df1f4d86965e0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 2, '2027-01-01 07:59:52.41+00', 189, '1147', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"9nRGZqCFgrNl3ogRPkgPlg==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2d043-2a4d-7a82-84ee-73c1e91cf6c4","version":2,"type":"vote-cast","at":"2027-01-01T07:59:52.410Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"13d8da8a84b063d69478518a10766f881f6bc22fa31369099cd1369574d28eb9"}', '6496ea80863d5eb546e9a708d46a63e18126fd82a0c28ded371df1f4d86965e0', '508afbe05c2a49e646ce8c9825c833c454c8c383ef31cc59cc639364d35562e0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 3, '2027-01-01 07:59:52.41+00', 190, '1147', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"Q0nBbVSyruAu4r30rmfwRQ==","event":{"stage":1,"deadline":"2027-01-03T07:59:52.410Z"}}', '{"approvalId":"01a2d043-2a4d-7a82-84ee-73c1e91cf6c4","version":3,"type":"stage-opened","at":"2027-01-01T07:59:52.410Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"2388b9d596fa1e7e1fc1af2c93b6e0d0f5f74ad6e71ad4fe03cef8b494ed6664"}', '508afbe05c2a49e646ce8c9825c833c454c8c383ef31cc59cc639364d35562e0', '8134dcb8d86812db7cf649f95c14236c7eb97b9c29198f3f15fe4b4a1d0d82e9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', 4, '2027-01-01 07:59:52.992+00', 191, '1154', 'pseudonymized', '{"type":"pseudonymized","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"NzGfnEwus3bs6P5UvG7ALw==","event":{"person":"user:leaver@example.com","pseudonym":"user:(erased 9df5e44b)"}}', '{"approvalId":"01a2d043-28c7-79e7-b47b-472e58a62749","version":4,"type":"pseudonymized","at":"2027-01-01T07:59:52.992Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"96ac274f75cbfd96efd223fe15a92cdafc8048006dbd053b8711ccb17aa8af2b"}', '159b4a226bd83cee9071989e355d34179ff33ee323bf18468fea23baf7fb3ec6', 'b75b63ff7b4fd7e364876f2e338806062ece849f6160e4aa900476ba01782e86', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', 3, '2027-01-01 07:59:52.126+00', 178, '1134', 'decided', NULL, '{"approvalId":"01a2d043-291e-7613-bf76-31dd7ce4bfc0","version":3,"type":"decided","at":"2027-01-01T07:59:52.126Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"df6efaa488614c8248311e90131d48134f8a81e67e41046a3bf7113d2b6ad244"}', '0c76266ed7aaf97b4c515ab82451404a69b2dd0a9cafee4a5faef346ebe009f7', '22a8c203791937f28ffd0ff5b8e2f7c1a1fd5f1b26aa00267505ebd7e7a64f54', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', 1, '2027-01-01 07:59:55.159+00', 193, '1185', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Kkh6pPVyhbFz1kiyq07QeA==","event":{"id":"01a2d043-3517-79e6-ab94-fd4cd5225297","request":{"title":"Released, and frozen again before its use 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:55.159Z","autoApproval":null}}', '{"approvalId":"01a2d043-3517-79e6-ab94-fd4cd5225297","version":1,"type":"requested","at":"2027-01-01T07:59:55.159Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"56ad94bb4be2155e657524df22f658c32a2ae2dc9c252c03b51aee7de6341484"}', '0000000000000000000000000000000000000000000000000000000000000000', '9c6ecfa830afe289bfd6a7cc69ace0ece32bda51f278dfba699185d085247f5a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', 2, '2027-01-01 07:59:55.228+00', 194, '1188', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"01GCtuwyYaZKW3yLkaVEBQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]},"person":"01a2d043-3313-766c-b721-cfda67d24bbc"}', '{"approvalId":"01a2d043-3517-79e6-ab94-fd4cd5225297","version":2,"type":"vote-cast","at":"2027-01-01T07:59:55.228Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"cc7ef62317d1d3614b8d7952e861ae1791d36a6d7018877e17c6341cfd403731"}', '9c6ecfa830afe289bfd6a7cc69ace0ece32bda51f278dfba699185d085247f5a', 'e19887d01356966c930e26c0ba5cee201d687b3a0f3149606f323e8442be6d2e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', 3, '2027-01-01 07:59:55.228+00', 195, '1188', 'held', '{"type":"held","actor":null,"channel":null,"address":null,"key":null,"salt":"cgLbWVbKfXnle3vMmN7sCA==","event":{"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"freeze","reason":"Lifted","until":null,"ready":true},"freeze":"01a2d043-34b9-7e8a-b1de-8376c6987852"},"deadline":null}}', '{"approvalId":"01a2d043-3517-79e6-ab94-fd4cd5225297","version":3,"type":"held","at":"2027-01-01T07:59:55.228Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bc9995ed6fa6292c4915b7399ea2d68bdc390da955fd2906ba043f62bb253ad3"}', 'e19887d01356966c930e26c0ba5cee201d687b3a0f3149606f323e8442be6d2e', 'd50900a09ec5aa820a6ffe34675fcaee0b2cadd9f9e13b5879a9f409e979bd73', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', 4, '2027-01-01 07:59:55.386+00', 196, '1191', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"rura8YQzdrVfcxmDaZd/HQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-3517-79e6-ab94-fd4cd5225297","version":4,"type":"decided","at":"2027-01-01T07:59:55.386Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"584fdaca926166cc14a9c76b964f5e373764a9a344c4ec6a8ca73813254cecd0"}', 'd50900a09ec5aa820a6ffe34675fcaee0b2cadd9f9e13b5879a9f409e979bd73', 'e238660fadd76c0879c27d27c38cd4fdd65635ed76472d74b8ed891d9a09d9e8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', 1, '2027-01-01 07:59:55.469+00', 197, '1194', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7umSFOUx/FZgNG5RI0XxVA==","event":{"id":"01a2d043-364c-776a-beb4-cfc42a177c33","request":{"title":"Ready 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:55.469Z","autoApproval":null}}', '{"approvalId":"01a2d043-364c-776a-beb4-cfc42a177c33","version":1,"type":"requested","at":"2027-01-01T07:59:55.469Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d6b954328c74859fffcc958631d9fdf0896ef3c58c7b44742c8066afa9c05ed8"}', '0000000000000000000000000000000000000000000000000000000000000000', '70e1266192d0532fc0c2f29093da6020af45548be91796607d75177e7e184cd9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', 2, '2027-01-01 07:59:55.517+00', 198, '1195', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"UzhV5kYMJdBBUfQfw8Ukrg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]},"person":"01a2d043-3313-766c-b721-cfda67d24bbc"}', '{"approvalId":"01a2d043-364c-776a-beb4-cfc42a177c33","version":2,"type":"vote-cast","at":"2027-01-01T07:59:55.517Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5c55483a34629072d2ebe5da960e1d2b140eba0ff07cee429d033e4e200c834e"}', '70e1266192d0532fc0c2f29093da6020af45548be91796607d75177e7e184cd9', '6283f754bb859a7c99abf5a93d6a74dc73dc823f5e50e1da6d547e00d65e99bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', 3, '2027-01-01 07:59:55.517+00', 199, '1195', 'held', '{"type":"held","actor":null,"channel":null,"address":null,"key":null,"salt":"uoa8S3Ls6mR+8gBqJThcQQ==","event":{"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"freeze","reason":"Replaced","until":null,"ready":true},"freeze":"01a2d043-3625-72c2-88f0-75a81a585811"},"deadline":null}}', '{"approvalId":"01a2d043-364c-776a-beb4-cfc42a177c33","version":3,"type":"held","at":"2027-01-01T07:59:55.517Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ac813f8fca9bb3e1f7ab1c4314661f7da35399f560c46cb573303a2c61e70a5f"}', '6283f754bb859a7c99abf5a93d6a74dc73dc823f5e50e1da6d547e00d65e99bd', '7a8da7d9d29ff0d3c82a14a4d2edb87140ac2ca0c2d44ebf5a3dcd9775eeca89', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', 4, '2027-01-01 07:59:55.609+00', 200, '1199', 'hold-changed', '{"type":"hold-changed","actor":null,"channel":null,"address":null,"key":null,"salt":"LOQ78ksV7wqiXoYs/aUEjQ==","event":{"hold":{"kind":"freeze","reason":"Incident","until":null,"ready":true},"freeze":"01a2d043-3695-76c0-ae3a-23f04167ffa3"}}', '{"approvalId":"01a2d043-364c-776a-beb4-cfc42a177c33","version":4,"type":"hold-changed","at":"2027-01-01T07:59:55.609Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"76ee9dfdf04c2371f2867fa660702b3c8df67683811ba12e799dc85f871a3174"}', '7a8da7d9d29ff0d3c82a14a4d2edb87140ac2ca0c2d44ebf5a3dcd9775eeca89', '3259413aece9475db46d6ec4d45d7870df4e0304af5b3d563bed44189c3d0d7b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 1, '2027-01-01 07:59:55.76+00', 201, '1203', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"IWUsbXlvUwLsk3paXqax8A==","event":{"id":"01a2d043-3770-7432-88fe-80098f550a84","request":{"title":"Reopened 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:55.760Z","autoApproval":null}}', '{"approvalId":"01a2d043-3770-7432-88fe-80098f550a84","version":1,"type":"requested","at":"2027-01-01T07:59:55.760Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cdc773c5b99dc0ddc18a5cbcae5d8d1e0036c38c646b14f57330dd04f5090ff8"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e5a2044ab40e65f4c76b13a62dea9e3e758bf0e23c58427943416ca9ef1a37b5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 2, '2027-01-01 07:59:55.809+00', 202, '1205', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TZ7+8uAv+fs9d6icchZmXw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]},"person":"01a2d043-3313-766c-b721-cfda67d24bbc"}', '{"approvalId":"01a2d043-3770-7432-88fe-80098f550a84","version":2,"type":"vote-cast","at":"2027-01-01T07:59:55.809Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"18c7d5df871a4f152b369379492b4dd656335ee71e5d13fef93b124571bf6743"}', 'e5a2044ab40e65f4c76b13a62dea9e3e758bf0e23c58427943416ca9ef1a37b5', '61f794b8a66a6eeb06094b4f622da857cd8a93b3113c3ff586cb8ba075c581cb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 3, '2027-01-01 07:59:55.809+00', 203, '1205', 'held', '{"type":"held","actor":null,"channel":null,"address":null,"key":null,"salt":"zyqSv5xmjwh3O8f09cmxhg==","event":{"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"freeze","reason":"Incident","until":null,"ready":true},"freeze":"01a2d043-3695-76c0-ae3a-23f04167ffa3"},"deadline":null}}', '{"approvalId":"01a2d043-3770-7432-88fe-80098f550a84","version":3,"type":"held","at":"2027-01-01T07:59:55.809Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"15506bf28232defa19282eed294c4519225ae85c201417e33182b941e8d37b86"}', '61f794b8a66a6eeb06094b4f622da857cd8a93b3113c3ff586cb8ba075c581cb', 'da9c3c01a8bcd301ed649c317840253a7ccf7a83a8497ce0e2ec099ca5c79b0b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 4, '2027-01-01 07:59:55.855+00', 204, '1206', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TecqNaJdkFVU8dPv84qVrA==","event":{"by":"user:bob@example.com","stage":0},"person":"01a2d043-3313-766c-b721-cfda67d24bbc"}', '{"approvalId":"01a2d043-3770-7432-88fe-80098f550a84","version":4,"type":"vote-retracted","at":"2027-01-01T07:59:55.855Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"07b29c3a050fc4c7f00770a693e8e54d04d9f6dc2553a3654dbe7941bc557d85"}', 'da9c3c01a8bcd301ed649c317840253a7ccf7a83a8497ce0e2ec099ca5c79b0b', '2ee33f679711a825df64ecc796d5c1c6a43e70c799f6582a961efe14eb166d45', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 5, '2027-01-01 07:59:55.855+00', 205, '1206', 'reopened', '{"type":"reopened","actor":null,"channel":null,"address":null,"key":null,"salt":"qn3QIHpXo1Y+ChK2WwQ2UA==","event":{"deadline":"2035-12-30T07:59:55.855Z"}}', '{"approvalId":"01a2d043-3770-7432-88fe-80098f550a84","version":5,"type":"reopened","at":"2027-01-01T07:59:55.855Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1f9b8424007b3caac0387a7afe0a807518178fa2d157e0e68629bc1be01dc576"}', '2ee33f679711a825df64ecc796d5c1c6a43e70c799f6582a961efe14eb166d45', 'ad0ae3fbca71f77d1376b993fd2928f81860578b1bda00bf572779fdc4c1c7c1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', 1, '2027-01-01 07:59:55.893+00', 206, '1207', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WYD0Tk0xxadiyi0RK0VjjQ==","event":{"id":"01a2d043-37f4-71ee-9c0b-0aed1140341a","request":{"title":"Exempt 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:55.893Z","autoApproval":null}}', '{"approvalId":"01a2d043-37f4-71ee-9c0b-0aed1140341a","version":1,"type":"requested","at":"2027-01-01T07:59:55.893Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b1a17e7a9e2c0e376a57178bba9ebfd34e1694630d6a0e3dc073e65860e1617a"}', '0000000000000000000000000000000000000000000000000000000000000000', '60c4ad7f8f2095fc7f2437eb95a367347cc0b8889d93a1f2635663900d91aa5a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', 2, '2027-01-01 07:59:55.98+00', 207, '1209', 'exempted', '{"type":"exempted","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"FzRt53ezK4VjKKY8Qn1Y9w==","event":{"by":"user:oliver","reason":"Hotfix","freezes":["01a2d043-3695-76c0-ae3a-23f04167ffa3"],"call":{}}}', '{"approvalId":"01a2d043-37f4-71ee-9c0b-0aed1140341a","version":2,"type":"exempted","at":"2027-01-01T07:59:55.980Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ede82f66e014bd21ae533c3538339e11ff16e6a0777e11f6633c3f667ac2c9d3"}', '60c4ad7f8f2095fc7f2437eb95a367347cc0b8889d93a1f2635663900d91aa5a', 'a5f990ed40d19dd39651b6686a22a7b279bb79a2cf6360aa223f3a2d4e2ebb2b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3885-74d8-9ac9-b026ba5bd060', 1, '2027-01-01 07:59:56.037+00', 208, '1211', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rQ+mragvodOLdDD/KsifZA==","event":{"id":"01a2d043-3885-74d8-9ac9-b026ba5bd060","request":{"title":"Overridden during a freeze 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:56.037Z","autoApproval":null}}', '{"approvalId":"01a2d043-3885-74d8-9ac9-b026ba5bd060","version":1,"type":"requested","at":"2027-01-01T07:59:56.037Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"35ba24eac9c0c6a8aac1dec439d369139c8be011d037a88352d43d69568512ae"}', '0000000000000000000000000000000000000000000000000000000000000000', '4763464e34b3f3c0891f7dc0138f26e5ed5e440861843db3295db48f420fd6df', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3885-74d8-9ac9-b026ba5bd060', 2, '2027-01-01 07:59:56.082+00', 209, '1213', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"FKgTq9FkIQONN+0qcXMwiw==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 10","inputs":null,"call":{},"freezes":["01a2d043-3695-76c0-ae3a-23f04167ffa3"]}}', '{"approvalId":"01a2d043-3885-74d8-9ac9-b026ba5bd060","version":2,"type":"decided","at":"2027-01-01T07:59:56.082Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"e56f8eaede49c081b7adede96eb311bc84194812da6ea95dbb08089bdda7c144"}', '4763464e34b3f3c0891f7dc0138f26e5ed5e440861843db3295db48f420fd6df', '72123dccb4a562d965692a8d3fc57767bbbd5cb8c93a714700cf1ddd140a48ce', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', 1, '2027-01-01 07:59:56.162+00', 210, '1217', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"86HrqSg+0tJVPnZkiQWzfg==","event":{"id":"01a2d043-3902-7408-9db6-5c4a4e4bafca","request":{"title":"Ready before its start time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"notBefore":"2027-01-03T07:59:56.000Z","timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:56.162Z","autoApproval":null}}', '{"approvalId":"01a2d043-3902-7408-9db6-5c4a4e4bafca","version":1,"type":"requested","at":"2027-01-01T07:59:56.162Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bfed7f7716f3913ea8e657c4081cbc97459cb7c58d0d0237a3713736e9faa671"}', '0000000000000000000000000000000000000000000000000000000000000000', '8da6fe62dadc9d949faee5316638dcd4550ab3e80cddf5bdfe60da89ab7e6d29', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', 2, '2027-01-01 07:59:56.194+00', 211, '1218', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"O+i2ZxZ5kq/yPRYeoPAuUA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]},"person":"01a2d043-3313-766c-b721-cfda67d24bbc"}', '{"approvalId":"01a2d043-3902-7408-9db6-5c4a4e4bafca","version":2,"type":"vote-cast","at":"2027-01-01T07:59:56.194Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"89459b245bfcc00ef9c88666cec32e379a498ef3f69ca9b171adb3a588b4ea5f"}', '8da6fe62dadc9d949faee5316638dcd4550ab3e80cddf5bdfe60da89ab7e6d29', '6181c546989f9286bc11a68ba224e2c47cd037bd698a60950ac559c6be86d828', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', 3, '2027-01-01 07:59:56.194+00', 212, '1218', 'held', '{"type":"held","actor":null,"channel":null,"address":null,"key":null,"salt":"iIUFB/EXljw533tkqELbvw==","event":{"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"start-time","reason":null,"until":"2027-01-03T07:59:56.000Z","ready":true},"freeze":null},"deadline":null}}', '{"approvalId":"01a2d043-3902-7408-9db6-5c4a4e4bafca","version":3,"type":"held","at":"2027-01-01T07:59:56.194Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c6cba284d2b4a0563d1f606f74b3c33207c7280c228b6a9ea141147503adfacc"}', '6181c546989f9286bc11a68ba224e2c47cd037bd698a60950ac559c6be86d828', '80a2cd7f390b09a8dfe7d65830bc5aa4f149b029ee56c4a8923342a82973167b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', 1, '2027-01-01 07:59:56.288+00', 213, '1220', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"HM31nYk+RHkiL4GayvQRAQ==","event":{"id":"01a2d043-397d-76cf-871d-9619f23e5728","request":{"title":"Started by two people 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","initiator":"user:ann@example.com","alsoStartedBy":["user:bob-on-github"],"starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]},{"name":"user:bob-on-github","people":["user:bob@example.com"],"isLogin":true}],"starterNames":["user:bob-on-github","user:bob@example.com"],"stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:56.288Z","autoApproval":null}}', '{"approvalId":"01a2d043-397d-76cf-871d-9619f23e5728","version":1,"type":"requested","at":"2027-01-01T07:59:56.288Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"38cab25eeaff5675b6b360dd43c5f81e43f117ec6377a25b5f0a9481f2709521"}', '0000000000000000000000000000000000000000000000000000000000000000', '2c4277713ff11a50e444063697eb466b732f9c207c5c6d448bba9acc39e9303d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-39df-7bc5-84b3-3e5de1970ccc', 1, '2027-01-01 07:59:56.383+00', 214, '1223', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"l8egr3X6mFS98gCVq9ymcg==","event":{"id":"01a2d043-39df-7bc5-84b3-3e5de1970ccc","request":{"title":"Expense 1","description":null,"context":{"cost": 1249.5, "due": "2027-03-05", "offer": "https://shop.example.com/offers/7"},"contextHash":"sha256:dfba7c330046600898d0d96a82e16033bf17380bd25959201f527a44c8604b97","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","facts":{"at":"2027-01-01T07:59:56.345Z","initiator":{"name":"user:jürgen@example.com","groups":[],"checkedGroups":["group:platform"]},"timeZone":"Europe/Berlin","utcOffsetMinutes":60},"policy":{"name":"expense","version":1},"form":[{"path":"/cost","kind":"money","currency":"EUR"},{"path":"/due","kind":"date"},{"path":"/offer","kind":"link"}],"stages":[{"name":null,"rules":[{"from":["group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"fact":"/time/hour","op":"ge","value":9},{"fact":"/initiator/groups","op":"contains","value":"group:platform"},{"path":"/due","op":"lt","value":"2027-06-01"}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:56.383Z","autoApproval":{"held":false,"findings":[{"op":"ge","value":9,"actual":8,"fact":"/time/hour","held":false},{"op":"contains","value":"group:platform","actual":[],"fact":"/initiator/groups","held":false},{"path":"/due","op":"lt","value":"2027-06-01","actual":"2027-03-05","held":true}]}}}', '{"approvalId":"01a2d043-39df-7bc5-84b3-3e5de1970ccc","version":1,"type":"requested","at":"2027-01-01T07:59:56.383Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c4d65dc0abf122d74c4b2ad78a60df16c2e1daefc21dd3133d8361ac4fcf715e"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ca86510b45b4e452847b477b9e594c457e0e97defe392289ab026f62a047591a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', 1, '2027-01-01 07:59:56.421+00', 215, '1224', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wGlm7KRAJUbsFDX7xfGw7g==","event":{"id":"01a2d043-3a05-787b-9767-acc02f17070d","request":{"title":"Approved with a passkey 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"sensitive","version":1},"stages":[{"name":null,"rules":[{"from":["user:passkey@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"maxSignInAgeMs":600000,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-30T07:59:56.421Z","autoApproval":null}}', '{"approvalId":"01a2d043-3a05-787b-9767-acc02f17070d","version":1,"type":"requested","at":"2027-01-01T07:59:56.421Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bf53e4503314789e0984117c9456a4939f52f6e9befcd007df4c40526f935714"}', '0000000000000000000000000000000000000000000000000000000000000000', '28ba8c825332eff5cdc5f783ab10c8f67f86830b2a75c24ecfbe7dfa477e77a7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', 2, '2027-01-01 07:59:56.441+00', 216, '1226', 'vote-cast', '{"type":"vote-cast","actor":"user:passkey@example.com","channel":"web","address":"127.0.0.1","key":null,"salt":"vJhNeqb9ep5VBmD/S0N1mA==","event":{"by":"user:passkey@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:passkey@example.com"],"says":[],"invitedBy":"user:oliver","signIn":{"method":"passkey","at":"2027-01-01T07:59:54.479Z"}},"person":"01a2d043-2ed6-77d6-8c3f-0dabfc159139"}', '{"approvalId":"01a2d043-3a05-787b-9767-acc02f17070d","version":2,"type":"vote-cast","at":"2027-01-01T07:59:56.441Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"bd92ffbb2b79afdc5ed913a4884f8305de17494f300cc2a68f49c40ce6d2610d"}', '28ba8c825332eff5cdc5f783ab10c8f67f86830b2a75c24ecfbe7dfa477e77a7', '617664ca39daa57263efdb984423423dbb5695e2bc617bb0a3cc208b146ab11b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', 3, '2027-01-01 07:59:56.441+00', 217, '1226', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"BVeajBEWHgCuhEfuAhddeg==","event":{"outcome":"approved","cause":"votes","by":["user:passkey@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-3a05-787b-9767-acc02f17070d","version":3,"type":"decided","at":"2027-01-01T07:59:56.441Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7c6d039552d495e4970ac0579ed8b1ece31a70a1fe413aa6a12652a139e29fba"}', '617664ca39daa57263efdb984423423dbb5695e2bc617bb0a3cc208b146ab11b', '7bf49af857e76376ccb7925bfcaee78f4d109f800da9d3cd792cc7c03b8a98bf', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', 1, '2027-01-01 07:59:56.463+00', 218, '1227', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"VLdQA20960Mium+ZVwcatQ==","event":{"id":"01a2d043-3a2e-7c74-b7f1-82132616e4b5","request":{"title":"First stage passed by silence 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"silent","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":2000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":86400000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T07:59:58.463Z","autoApproval":null}}', '{"approvalId":"01a2d043-3a2e-7c74-b7f1-82132616e4b5","version":1,"type":"requested","at":"2027-01-01T07:59:56.463Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6d6c54c4b0f5b6f9f76d79e24c36063d32222d6c4356e454a406ca73ff46deb6"}', '0000000000000000000000000000000000000000000000000000000000000000', '7067d691420e49122f57fb591b3daa1ca479f96688d6b4d64e9397f380b5bf68', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', 2, '2027-01-01 07:59:58.539+00', 219, '1232', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"2Po9yqjZrytKgdzuAffEhA==","event":{"stage":1,"deadline":"2027-01-02T07:59:58.539Z","afterSilence":true,"silentPlaces":[{"count":1,"people":["1e8ee0b4085fc65d"]}]}}', '{"approvalId":"01a2d043-3a2e-7c74-b7f1-82132616e4b5","version":2,"type":"stage-opened","at":"2027-01-01T07:59:58.539Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"16fe080859549a278434730cc8ed773ca6f0285deb4432627401eb40fdd522ab"}', '7067d691420e49122f57fb591b3daa1ca479f96688d6b4d64e9397f380b5bf68', 'a0866b33bd1fbc7b0211488813b5730b9d87c044c1b9a90b954cde78019fb0fd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 1, '2027-01-01 08:00:46.473+00', 220, '1326', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"fkSczWGxxdjO3YwAp9M2eA==","event":{"id":"01a2d043-fc0f-75bc-8de6-ff8b674b71d0","request":{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae","call":{"$type":"policies","edits":[{"name":"applied","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-04T08:00:46.473Z","autoApproval":null}}', '{"approvalId":"01a2d043-fc0f-75bc-8de6-ff8b674b71d0","version":1,"type":"requested","at":"2027-01-01T08:00:46.473Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ec001d51c330f3e0f6408d6732cdd4a420dd0a435e905ee6a9bb1552a1d799b4"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f1eb97fffb520111e3357a65b1cbc8cd7bc7ff43f276206e3a3679a82e8b326b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', 1, '2027-01-01 08:00:46.755+00', 221, '1332', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"yDi8PIEjU4HIPYGA4uLZWg==","event":{"id":"01a2d043-fe2b-792b-89b6-3f9e5342e210","request":{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d","call":{"$type":"policies","edits":[{"name":"approved","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-04T08:00:46.755Z","autoApproval":null}}', '{"approvalId":"01a2d043-fe2b-792b-89b6-3f9e5342e210","version":1,"type":"requested","at":"2027-01-01T08:00:46.755Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e7d78585ff8b905aad5efc450604b80f823c87d7159c4bbefca085b93f2714db"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f315982bd8d5be98108353062d73a055727b726cd6750da867244a4c6ccafc6a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', 1, '2027-01-01 08:00:47.466+00', 222, '1339', 'requested', '{"type":"requested","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Wb8RrkKtC00hXRq95vTSVQ==","event":{"id":"01a2d043-fedb-77a1-a191-57e420f604f2","request":{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811","call":{"$type":"policies","edits":[{"name":"pending","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-04T08:00:47.466Z","autoApproval":null}}', '{"approvalId":"01a2d043-fedb-77a1-a191-57e420f604f2","version":1,"type":"requested","at":"2027-01-01T08:00:47.466Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0cbd03e6baa950df1020c22bd264cd61c680103713f269e6ce2470d8d80511d7"}', '0000000000000000000000000000000000000000000000000000000000000000', '186fc5382396b0e843a30efd004e05f18206ec7a4451f4eb422cd11f8404d2e3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 2, '2027-01-01 08:00:47.877+00', 223, '1340', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"E6wARJQhCTTQrRry0feVIQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2d043-fc0f-75bc-8de6-ff8b674b71d0","version":2,"type":"vote-cast","at":"2027-01-01T08:00:47.877Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1cbd0b97bf7dff4ff1d79aa2f2383d0b02e4e12fdf9e4f0e4b66c0da9ce80697"}', 'f1eb97fffb520111e3357a65b1cbc8cd7bc7ff43f276206e3a3679a82e8b326b', '465384c067267dcd6b60edb0714cd7e2c848205ec18f73af8191d688b8420894', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 3, '2027-01-01 08:00:47.877+00', 224, '1340', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"DCAYpZbOX7bk9HcH832EJA==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-fc0f-75bc-8de6-ff8b674b71d0","version":3,"type":"decided","at":"2027-01-01T08:00:47.877Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"8d3345748211d551a2148a8b7b9549b64ffa7c67cf82cad3759825d27ead1b02"}', '465384c067267dcd6b60edb0714cd7e2c848205ec18f73af8191d688b8420894', '56fda79c4913016eae9c863f9aff19931f0e70a914227073cba2f1e7b5031118', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', 2, '2027-01-01 08:00:47.948+00', 225, '1341', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EoW9QZ0dN2cEnmQqql350Q==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[]}}', '{"approvalId":"01a2d043-fe2b-792b-89b6-3f9e5342e210","version":2,"type":"vote-cast","at":"2027-01-01T08:00:47.948Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"67e53a823cbfc4572596a726dfe532cb346732ba6e8599571a670831b557634a"}', 'f315982bd8d5be98108353062d73a055727b726cd6750da867244a4c6ccafc6a', 'edafffc5f101504a5fe41e42805709f380cdb0d7b757c37645ef351025218f5c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', 3, '2027-01-01 08:00:47.948+00', 226, '1341', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"AIhLaQr/UJLusewgYf0+vw==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2d043-fe2b-792b-89b6-3f9e5342e210","version":3,"type":"decided","at":"2027-01-01T08:00:47.948Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"ca4e4c0a4d3d30c6e044e255b2662a2f6dca29f344880dee8de3ada9379f7ee5"}', 'edafffc5f101504a5fe41e42805709f380cdb0d7b757c37645ef351025218f5c', '2ce6990926c45b627a9b98800d28438e27e7cf99cb48c1c5408532122ca654e3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', 1, '2027-01-01 08:00:57.273+00', 227, '1363', 'requested', '{"type":"requested","actor":"user:late","channel":"api","address":"127.0.0.1","key":null,"salt":"K1FpXRZj3hjRwYVlZfxvJQ==","event":{"id":"01a2d044-27b2-720c-a71c-88a1a8f80f5f","request":{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2027-01-01T08:01:00.273Z","autoApproval":null}}', '{"approvalId":"01a2d044-27b2-720c-a71c-88a1a8f80f5f","version":1,"type":"requested","at":"2027-01-01T08:00:57.273Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6a597bf8003c8851e1db5a26f4122e9df7965c31e2900cba7c90a4e446e4c526"}', '0000000000000000000000000000000000000000000000000000000000000000', '481e77b2d22ebd121958925736e064a0895c53c4c12ff0860e470f2c518c0a4b', NULL);


--
-- Data for Name: approval_intents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_intents VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', '2027-01-01 08:00:57.297+00', 1, 5, 1, 'requested', '{in-app}', '{user:nobody}');


--
-- Data for Name: approval_notifications; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_notifications VALUES ('7147c636-ceb5-47c5-b1c8-126cdce617a4', '00000000-f0ef-48e1-b92f-dd8fe9bcc124', 1, 2, 4, '2027-01-01 07:59:31.496913+00', 'notice', 'group:security', 'in-app', 'group:security', 'policy-change', '{}', false, false, 'files:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:31.496Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:31.492504+00', NULL, '2027-01-01 07:59:31.496913+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0f7af453-910d-455a-993f-65be55c41170', '00000000-f0ef-48e1-b92f-dd8fe9bcc124', 1, 2, 4, '2027-01-01 07:59:31.496913+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'files:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:31.496Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:31.492504+00', NULL, '2027-01-01 07:59:31.496913+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f4df7135-d901-4d79-8276-19aa17223bb5', '00000000-4669-422a-a0a7-bc66934c6388', 1, 2, 10, '2027-01-01 07:59:31.655961+00', 'notice', 'user:dave', 'in-app', 'user:dave', 'policy-change', '{}', false, false, 'retired:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:31.655Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:31.648573+00', NULL, '2027-01-01 07:59:31.655961+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43b9323d-35cd-4f27-817d-d427d724f2f4', '00000000-f0ef-48e1-b92f-dd8fe9bcc124', 1, 2, 4, '2027-01-01 07:59:31.496913+00', 'notice', 'user:carol@example.com', 'email', 'carol@example.com', 'policy-change', '{}', false, false, 'files:2', 'pending', 0, 0, '2027-01-01 08:05:31.846171+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:57625: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('66c80cf6-82dc-4910-8cac-04d71e5b7bba', '00000000-f0ef-48e1-b92f-dd8fe9bcc124', 1, 2, 4, '2027-01-01 07:59:31.496913+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'files:2', 'pending', 0, 0, '2027-01-01 08:04:37.085019+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:57625: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('08729c8b-37c2-8bf6-8286-8acc6abda0ca', '01a2d042-f69c-7ca5-8aa1-eae78cb074cc', 1, 3, 20, '2027-01-01 07:59:39.261+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:39.326Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:39.464027+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1e824cfb-50cd-8b50-ac1d-9032eee42d7b', '01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 1, 1, 13, '2027-01-01 07:59:39.434+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4937d732-ff9a-821a-badb-1c0410b5d932', '01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 3, 1, 13, '2027-01-01 07:59:39.511+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:39.650Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:39.931773+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e56de1b6-cb1a-8f58-b7f2-dd15c7a44ce4', '01a2d042-f74d-71e6-bed1-a760b00c92ed', 1, 0, 23, '2027-01-01 07:59:39.351+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:39.650Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:39.973054+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('54dc8cab-7b48-8102-9099-51198a38c9bc', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 1, 1, 20, '2027-01-01 07:59:39.717+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e846fd86-7a61-871e-af8e-68b69be9fd5b', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 1, 1, 20, '2027-01-01 07:59:39.717+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e4889f92-b26d-87ce-a3ed-3a2a6eb67aac', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 2, 1, 20, '2027-01-01 07:59:39.842+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, '2027-01-01 07:59:40.145725+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eb89809b-a391-8f5d-938a-c78c49932f10', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 3, 1, 20, '2027-01-01 07:59:39.918+00', 'voteCast', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('17fa931f-3e40-800e-aa5d-b6adc02b1a6e', '01a2d042-f772-7426-84f2-901d3b2466ff', 1, 1, 27, '2027-01-01 07:59:39.393+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:39.650Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:39.931773+00', '2027-01-01 08:00:05.343276+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d31c93e5-6870-87f8-b127-bef1c6dc0cc3', '01a2d042-f74d-71e6-bed1-a760b00c92ed', 1, 0, 23, '2027-01-01 07:59:39.351+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:39.650Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:39.973054+00', '2027-01-01 08:00:05.343408+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('79974231-5473-8790-b4c6-60d8023ffae5', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 4, 1, 20, '2027-01-01 07:59:39.918+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, '2027-01-01 07:59:40.145725+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('df0b5b0d-4937-8c3b-b510-f4848fa71d08', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 4, 1, 20, '2027-01-01 07:59:39.918+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, '2027-01-01 07:59:40.145725+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('dd65431d-6882-8de4-8d50-f8634ee1371f', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 4, 1, 20, '2027-01-01 07:59:39.918+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, '2027-01-01 07:59:40.145725+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('65df0012-d0e3-8177-b8a4-d8a2fa465170', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 4, 1, 20, '2027-01-01 07:59:39.918+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('309ec93a-6678-8aa6-8a7f-6ad76222fc35', '01a2d042-f8b3-7172-b997-f184b8f5dbce', 5, 1, 20, '2027-01-01 07:59:40.052+00', 'commented', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.096Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.145725+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('70deb99d-ac54-8a8c-93ed-eb7ab71d424a', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 1, 1, 23, '2027-01-01 07:59:40.7+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('912d2190-5d9e-8319-8f40-98ed9658cc0d', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 2, 1, 23, '2027-01-01 07:59:40.741+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5de56512-012c-863b-9083-9e1568edd5cb', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 2, 1, 23, '2027-01-01 07:59:40.741+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.881186+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1549db57-e138-886f-97a1-26066262d3f4', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 3, 1, 23, '2027-01-01 07:59:40.775+00', 'delegationRevoked', 'user:dave', 'in-app', 'user:dave', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.881186+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('617373b8-b7fd-8612-a233-3d810f023403', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 3, 1, 23, '2027-01-01 07:59:40.775+00', 'delegationRevoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.881186+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00a09722-e161-8c73-8558-381934a97686', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 4, 1, 23, '2027-01-01 07:59:40.797+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.881186+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1954a165-8f58-8f34-b60d-bd7aba25686b', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 4, 1, 16, '2027-01-01 07:59:40.917+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.031Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.054299+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ad5344c5-541e-846f-803e-ff9db5afa713', '01a2d042-fd84-73d1-bac6-04774e29bcaf', 1, 1, 3, '2027-01-01 07:59:40.938+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.031Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.054299+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2de4410e-e2d7-854b-9235-84b0c37c3e55', '01a2d042-fd84-73d1-bac6-04774e29bcaf', 2, 1, 3, '2027-01-01 07:59:40.955+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.031Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.054299+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7f013cfc-0ff5-8fa9-9722-7b0812abb86c', '01a2d042-fd84-73d1-bac6-04774e29bcaf', 3, 1, 3, '2027-01-01 07:59:40.978+00', 'commented', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.031Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.054299+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c7945f0f-de2e-8239-9aea-2423d2bc68cf', '01a2d042-fd84-73d1-bac6-04774e29bcaf', 4, 1, 3, '2027-01-01 07:59:40.994+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.031Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.054299+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('58e70322-0bc3-8300-b35c-950461404958', '01a2d042-ff53-7157-b600-849148081aaa', 1, 1, 16, '2027-01-01 07:59:41.399+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.426Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.439467+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8df8a37c-73a1-8aec-afd7-4e4bbff8daef', '01a2d042-ff71-7acb-a740-9c30db3e6309', 1, 1, 3, '2027-01-01 07:59:41.434+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('afdd6c2e-b44d-83b8-9709-7d564cf5cad3', '01a2d042-ff71-7acb-a740-9c30db3e6309', 1, 1, 3, '2027-01-01 07:59:41.434+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('219c5c98-4922-81bf-9aa0-ec5ecc66a147', '01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 1, 1, 23, '2027-01-01 07:59:40.7+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.881186+00', '2027-01-01 08:00:05.34343+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('07dab9af-3226-8d0f-9c73-bbf3100f540f', '01a2d042-fa38-7564-b893-f2e761324bc3', 1, 1, 15, '2027-01-01 07:59:40.091+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9f815ed7-1a1a-8d00-8cb0-b17000cfd146', '01a2d042-fa38-7564-b893-f2e761324bc3', 3, 1, 15, '2027-01-01 07:59:40.145+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.184Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.205541+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e4599952-85c0-89a3-97b8-bf64f49e5a29', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 1, 1, 19, '2027-01-01 07:59:40.198+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('569757a1-3375-83cf-a880-1af1e40c1a7b', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 1, 1, 19, '2027-01-01 07:59:40.198+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('91f8e405-c292-8deb-9a09-03c57143b529', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 2, 1, 19, '2027-01-01 07:59:40.218+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, '2027-01-01 07:59:40.354939+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1924ba73-6637-858b-accc-6e1ace705a2f', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 4, 1, 19, '2027-01-01 07:59:40.238+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, '2027-01-01 07:59:40.354939+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('507b1a1c-9b51-8da3-8e2c-544883101f36', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 4, 1, 19, '2027-01-01 07:59:40.238+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, '2027-01-01 07:59:40.354939+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('923ccc36-c1d3-852b-b2c4-a9386261c50a', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 4, 1, 19, '2027-01-01 07:59:40.238+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, '2027-01-01 07:59:40.354939+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ca429d62-5ac4-83ad-855c-afd13fc5f22f', '01a2d042-fa9a-777a-a5df-4c6de5a404ff', 4, 1, 19, '2027-01-01 07:59:40.238+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ae4c7e53-9a54-8e89-9850-68bf44264a69', '01a2d042-fadd-7c0b-bd39-448194c28005', 1, 1, 13, '2027-01-01 07:59:40.257+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0140a854-4610-82f6-ade1-516753707d7a', '01a2d042-fadd-7c0b-bd39-448194c28005', 2, 1, 13, '2027-01-01 07:59:40.292+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5db51cf4-5f18-8c24-9d4b-f08a4035705b', '01a2d042-fadd-7c0b-bd39-448194c28005', 3, 1, 13, '2027-01-01 07:59:40.358+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.472Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.504658+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('28ea7e57-2685-8cb2-9b60-4434ec3d39b2', '01a2d042-fb64-7398-851a-70e8b4b07928', 1, 1, 26, '2027-01-01 07:59:40.399+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3356389d-d442-801c-a7a8-bb7e0f0571d3', '01a2d042-fb64-7398-851a-70e8b4b07928', 2, 1, 26, '2027-01-01 07:59:40.416+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.472Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.504658+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0ec0f81e-863b-803e-a274-8f87547b01ac', '01a2d042-fb64-7398-851a-70e8b4b07928', 3, 1, 26, '2027-01-01 07:59:40.434+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.472Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.504658+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c6f3fe39-9079-81aa-8446-eabd687b5efb', '01a2d042-fb64-7398-851a-70e8b4b07928', 4, 1, 26, '2027-01-01 07:59:40.458+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.472Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.504658+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0bdd2fd2-bbb5-8fa9-b460-d82aac0aa5cb', '01a2d042-fbb4-7279-923c-cf5a80529060', 1, 1, 0, '2027-01-01 07:59:40.474+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('90ab9eef-1b33-8a30-81c7-6b7bc8142bf3', '01a2d043-003c-7ec5-b92d-dbb810b14443', 1, 1, 15, '2027-01-01 07:59:41.633+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00e44679-f6c7-830d-aaa3-4d89ee829be1', '01a2d042-fadd-7c0b-bd39-448194c28005', 1, 1, 13, '2027-01-01 07:59:40.257+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.322Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.354939+00', '2027-01-01 08:00:05.343504+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('436d0eb9-426f-83b9-90f0-fb6cd40b222b', '01a2d042-fb64-7398-851a-70e8b4b07928', 1, 1, 26, '2027-01-01 07:59:40.399+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.472Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.504658+00', '2027-01-01 08:00:05.343537+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('417ae29b-aca7-8269-bfb7-f6f2ad81416b', '01a2d042-fbb4-7279-923c-cf5a80529060', 1, 1, 0, '2027-01-01 07:59:40.474+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', '2027-01-01 08:00:05.343596+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('aea14b4e-0876-842d-84d6-327074c87de3', '01a2d042-fbb4-7279-923c-cf5a80529060', 2, 1, 0, '2027-01-01 07:59:40.543+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a9445c73-a5bb-8c94-980b-2dec9b5a578c', '01a2d042-fbb4-7279-923c-cf5a80529060', 2, 1, 0, '2027-01-01 07:59:40.543+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('11e9accd-f137-8070-8568-3abab94903e8', '01a2d042-fc19-753c-825f-0fd7671d8fac', 1, 1, 0, '2027-01-01 07:59:40.576+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fa9b79ca-1532-8fbf-8dee-91347a29c2e8', '01a2d042-fc19-753c-825f-0fd7671d8fac', 2, 1, 0, '2027-01-01 07:59:40.606+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('61cde9a9-6959-8ce3-a70a-e37f2a59e0b2', '01a2d042-fc19-753c-825f-0fd7671d8fac', 2, 1, 0, '2027-01-01 07:59:40.606+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5abfb5c5-76c8-8a3e-867e-873d28b3d755', '01a2d042-fc19-753c-825f-0fd7671d8fac', 3, 1, 0, '2027-01-01 07:59:40.651+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.86006+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1118b246-9d54-8f52-87ab-bc57aab1d688', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 1, 1, 16, '2027-01-01 07:59:40.824+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.86006+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4975ce62-881a-8623-b205-e9b4eb6ef971', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 2, 1, 16, '2027-01-01 07:59:40.853+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.893Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.91769+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1161648b-19c2-8a7e-9806-974fda914b96', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 3, 1, 16, '2027-01-01 07:59:40.874+00', 'delegated', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.893Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.91769+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b5dd65f1-05ce-8427-afee-8079a78b5112', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 3, 1, 16, '2027-01-01 07:59:40.874+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.893Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.91769+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('88327252-632b-8a68-9466-33374b6e8aed', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 2, 1, 16, '2027-01-01 07:59:40.853+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, '2027-01-01 07:59:41.054299+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b16f9874-5f73-8d58-879a-1c082b6914bc', '01a2d042-fddd-7e46-83d9-3d2fdee2889d', 1, 1, 23, '2027-01-01 07:59:41.046+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2742d3c9-1288-8b04-8978-c5076f51db64', '01a2d042-fddd-7e46-83d9-3d2fdee2889d', 3, 1, 23, '2027-01-01 07:59:41.146+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('779e3997-fa50-8c50-81e6-5a012bb13045', '01a2d042-fddd-7e46-83d9-3d2fdee2889d', 3, 1, 23, '2027-01-01 07:59:41.146+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7594f85e-8074-809b-b898-c4e033caf027', '01a2d042-fddd-7e46-83d9-3d2fdee2889d', 3, 1, 23, '2027-01-01 07:59:41.146+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2630e734-1ce4-8442-adb2-9f0cb4bfb075', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 3, 1, 24, '2027-01-01 07:59:41.188+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5cc50114-40c8-8830-af2f-fd8e869ac988', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 1, 1, 24, '2027-01-01 07:59:41.169+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f0ebc702-ef35-8a56-baab-ce7373db2af2', '01a2d042-fc19-753c-825f-0fd7671d8fac', 1, 1, 0, '2027-01-01 07:59:40.576+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.647Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.737149+00', '2027-01-01 08:00:05.343611+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('adb7f7d3-1737-8413-bd45-796ed96ea5a3', '01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 1, 1, 16, '2027-01-01 07:59:40.824+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:40.849Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:40.86006+00', '2027-01-01 08:00:05.343668+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d9915331-ccba-8bb4-bb6d-7144d8b896ac', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 4, 1, 24, '2027-01-01 07:59:41.224+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8af8d03b-f922-8814-9a1b-656f99273080', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, 1, 24, '2027-01-01 07:59:41.259+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('073fc6d9-8755-80de-8301-9cd0e2c4d978', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, 1, 24, '2027-01-01 07:59:41.259+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eaf238d4-8095-87f6-92f1-676cf6f63fc7', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, 1, 24, '2027-01-01 07:59:41.259+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7550e4e6-088b-851d-a64c-8874c4050991', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, 1, 24, '2027-01-01 07:59:41.259+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3fc43205-ad21-8809-ae7a-c3167f420053', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 6, 1, 24, '2027-01-01 07:59:41.259+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0a700216-04bb-8e3e-8aa1-a2e20aa9efa7', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 3, 1, 24, '2027-01-01 07:59:41.188+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cf93058e-3b45-8a8b-a090-9b617042871f', '01a2d042-fe66-7ede-a52f-bd1e95b590b4', 3, 1, 24, '2027-01-01 07:59:41.188+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.202Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.247394+00', NULL, '2027-01-01 07:59:41.405168+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0342fb48-ae0a-8e35-88c9-0deca08ea537', '01a2d042-ffa9-71f0-a836-3737159f0755', 1, 1, 17, '2027-01-01 07:59:41.485+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c07f8896-c87e-8759-a85c-0fe530193e85', '01a2d042-ffa9-71f0-a836-3737159f0755', 1, 1, 17, '2027-01-01 07:59:41.485+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.618964+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fae5e4db-9c4e-82ac-8c07-b7c5a5167c52', '01a2d042-ffa9-71f0-a836-3737159f0755', 3, 1, 17, '2027-01-01 07:59:41.517+00', 'escalated', 'user:dave', 'in-app', 'user:dave', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.618964+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6ae0296e-c084-8953-a2e8-b88b2c2a1cb3', '01a2d042-ffa9-71f0-a836-3737159f0755', 3, 1, 17, '2027-01-01 07:59:41.517+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.618964+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('905f41de-3c49-8122-9b44-d097afe9c9aa', '01a2d042-ffe4-7f63-bfa5-2bd6491786d7', 2, 1, 19, '2027-01-01 07:59:41.592+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.739Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.750255+00', NULL, '2027-01-01 07:59:41.750255+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('888117c1-67f2-832b-ac6d-23f8b32f9160', '01a2d042-fee1-7237-b45a-09074a581232', 1, 1, 8, '2027-01-01 07:59:41.289+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:41.884802+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('abb4843a-fc42-8f6a-b44e-48e9b8ff06f3', '01a2d042-fefc-74ce-9589-5879c545f4c2', 1, 1, 18, '2027-01-01 07:59:41.312+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:42.262356+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f3fff927-86df-892f-b8c2-3660e3ec70d9', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 1, 1, 7, '2027-01-01 07:59:41.366+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.405168+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b3355ca0-f328-8c71-9c87-0786551d3087', '01a2d042-ffa9-71f0-a836-3737159f0755', 3, 1, 17, '2027-01-01 07:59:41.517+00', 'escalated', 'group:security', 'in-app', 'group:security', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.618964+00', '2027-01-01 08:00:05.343683+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ae06ccdc-96b1-8015-91f7-5a81b01d9595', '01a2d042-ff71-7acb-a740-9c30db3e6309', 3, 1, 3, '2027-01-01 07:59:41.454+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.595061+00', NULL, '2027-01-01 07:59:41.595061+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a8701c13-936c-8ce6-8323-9628fec5e399', '01a2d042-ff71-7acb-a740-9c30db3e6309', 3, 1, 3, '2027-01-01 07:59:41.454+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.595061+00', NULL, '2027-01-01 07:59:41.595061+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('045294b6-2fd4-866f-a0ec-8af49cd02eb9', '01a2d042-ff71-7acb-a740-9c30db3e6309', 3, 1, 3, '2027-01-01 07:59:41.454+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.595061+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d2b44f91-7349-8c92-91a9-2204b68d48f4', '01a2d042-ffe4-7f63-bfa5-2bd6491786d7', 1, 1, 19, '2027-01-01 07:59:41.543+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.553Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.595061+00', NULL, '2027-01-01 07:59:41.750255+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fed982b8-40e4-88c6-98b2-21587eeaf7c6', '01a2d043-0063-7ee3-9821-9fe30efcd230', 2, 1, 18, '2027-01-01 07:59:41.755+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.918958+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('afff69f0-59ac-8dc2-8f42-8e3dbba6a698', '01a2d043-0063-7ee3-9821-9fe30efcd230', 2, 1, 18, '2027-01-01 07:59:41.755+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.918958+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('619bd7f6-d143-84cd-b659-3c39286b7862', '01a2d043-033b-7c69-9652-c7110227daa5', 1, 1, 23, '2027-01-01 07:59:42.407+00', 'requested', 'user:away@example.com', 'in-app', 'user:away@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('638d58cb-02d2-85ff-b4f6-28aef39a34c0', '01a2d043-033b-7c69-9652-c7110227daa5', 2, 1, 23, '2027-01-01 07:59:42.407+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.60528+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a392904e-2123-8c96-813c-f4bf54ec1f3a', '01a2d043-0420-7873-bd5c-f9f051843b00', 1, 1, 14, '2027-01-01 07:59:42.635+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b753d93d-f984-86a2-810b-15490572c350', '01a2d043-0420-7873-bd5c-f9f051843b00', 3, 1, 14, '2027-01-01 07:59:42.76+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.795Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.800788+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f8d78389-fd75-8f48-bbc5-b46ff5d58a7a', '01a2d043-0420-7873-bd5c-f9f051843b00', 1, 1, 14, '2027-01-01 07:59:42.635+00', 'requested', 'callback:gone', 'webhook', 'gone', 'approval-requested', '{}', false, false, NULL, 'failed', 1, 0, NULL, NULL, NULL, false, NULL, NULL, 'The endpoint no longer exists (410).', '[{"at": "2027-01-01T07:59:42.968Z", "code": 410, "error": "The endpoint no longer exists (410).", "status": "Failed", "durationMs": 52}]', NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d5006c07-9145-8d8d-a632-1e4f259500c1', '01a2d043-0569-74d5-bbb5-226fd5166cd8', 3, 1, 24, '2027-01-01 07:59:43.077+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.182Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.21792+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('08f040bf-b5cf-86a2-9dc8-f922f207df84', '01a2d043-0569-74d5-bbb5-226fd5166cd8', 3, 1, 24, '2027-01-01 07:59:43.077+00', 'decided', 'callback:busy', 'webhook', 'busy', 'approval-decided', '{}', false, false, NULL, 'pending', 0, 0, '2027-01-01 07:59:43.21792+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('57096d93-d416-8bec-be51-7a56761261aa', '01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 1, 1, 8, '2027-01-01 07:59:43.103+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('616b9b93-c774-8da6-ad0a-edb8a9fd9b6d', '01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 2, 1, 8, '2027-01-01 07:59:43.152+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.182Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.21792+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b88547ef-0491-8fbe-89ff-f6ca9f8b619e', '01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 3, 1, 8, '2027-01-01 07:59:43.167+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.182Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.21792+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4ab5f31e-673d-8753-b152-d6ae2729d92f', '01a2d043-0420-7873-bd5c-f9f051843b00', 3, 1, 14, '2027-01-01 07:59:42.76+00', 'decided', 'callback:gone', 'webhook', 'gone', 'approval-decided', '{}', false, false, NULL, 'failed', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The destination is disabled: The endpoint no longer exists (410).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d0363efb-c9f9-84cc-9f36-570f9935b8c8', '01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 1, 1, 8, '2027-01-01 07:59:43.103+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.182Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.21792+00', '2027-01-01 08:00:05.343741+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('422413cd-2dc5-8335-90a8-5dc102c586f1', '01a2d043-003c-7ec5-b92d-dbb810b14443', 2, 1, 15, '2027-01-01 07:59:41.656+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.739Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.750255+00', NULL, '2027-01-01 07:59:41.750255+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d56033f1-9a34-8c1d-8828-2497171fdcc1', '01a2d043-003c-7ec5-b92d-dbb810b14443', 2, 1, 15, '2027-01-01 07:59:41.656+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.739Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.750255+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e45e1449-2411-87ce-a3c2-f855c4fb35c8', '01a2d042-fee1-7237-b45a-09074a581232', 2, 1, 8, '2027-01-01 07:59:41.783+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.884802+00', NULL, '2027-01-01 07:59:41.884802+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2ebc66b5-b2fc-8fb4-a1d5-32ed4d1de484', '01a2d042-fee1-7237-b45a-09074a581232', 2, 1, 8, '2027-01-01 07:59:41.783+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.884802+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6c32080f-3d64-8a7a-85a7-ddd6ef13c294', '01a2d043-0063-7ee3-9821-9fe30efcd230', 1, 1, 18, '2027-01-01 07:59:41.679+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.739Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.750255+00', NULL, '2027-01-01 07:59:41.918958+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1f02cc38-907b-86a2-85c5-7b0d51d9487d', '01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 2, 1, 8, '2027-01-01 07:59:41.866+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.946Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.972726+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('242090d4-37e3-8255-b380-29ed33bf4f73', '01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 2, 1, 8, '2027-01-01 07:59:41.866+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.946Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.972726+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fbedb513-d12d-8fa1-8009-80ccb406d9e2', '01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 1, 1, 8, '2027-01-01 07:59:41.846+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.884802+00', NULL, '2027-01-01 07:59:41.972726+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cc013350-d520-8d9f-a7ed-534d72ae5a43', '01a2d042-ff53-7157-b600-849148081aaa', 2, 1, 16, '2027-01-01 07:59:41.992+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.091Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.097028+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('77380a4a-584e-8073-b81a-e436fa53ee8a', '01a2d042-fefc-74ce-9589-5879c545f4c2', 2, 1, 18, '2027-01-01 07:59:42.192+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.219Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.262356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('09eb31e0-7df5-84f2-8974-a957369067f5', '01a2d042-fefc-74ce-9589-5879c545f4c2', 2, 1, 18, '2027-01-01 07:59:42.192+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.219Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.262356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c4993807-68bd-86d4-a063-d5dfbf501e9a', '01a2d043-01d1-71fc-806a-a91aee9de9d8', 2, 1, 14, '2027-01-01 07:59:42.049+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.219Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.262356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9e57aad0-bbb0-8e9d-a799-3b2d6ddb125f', '01a2d043-027b-7d16-8463-717116b07726', 1, 1, 22, '2027-01-01 07:59:42.206+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.219Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.262356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c6c9fffd-ba39-8981-a894-a88202664470', '01a2d043-02fd-702c-999c-a19dc598013b', 1, 1, 15, '2027-01-01 07:59:42.34+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.411755+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f46daf7e-f084-80b9-ae87-619275899065', '01a2d043-02fd-702c-999c-a19dc598013b', 1, 1, 15, '2027-01-01 07:59:42.34+00', 'requested', 'user:list@example.com', 'in-app', 'user:list@example.com', 'approval-requested', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.411755+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f3a7d30b-0d52-8dd5-9e7a-8596822257c8', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 2, 1, 7, '2027-01-01 07:59:41.8+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:41.866Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:41.884802+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('25b9b0ed-bc57-8381-a428-8bdfc2cf457e', '01a2d042-ff53-7157-b600-849148081aaa', 2, 1, 16, '2027-01-01 07:59:41.992+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.091Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.097028+00', '2027-01-01 08:00:05.343761+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('df1ef483-a3a5-82b0-9945-9f510898cceb', '01a2d043-02fd-702c-999c-a19dc598013b', 2, 1, 15, '2027-01-01 07:59:42.367+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.411755+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ebb32448-961b-8175-86bf-a6cecf30fe0b', '01a2d043-0356-77c5-811e-2053a20178eb', 1, 1, 25, '2027-01-01 07:59:42.426+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('72cc54ce-b28f-870b-aee9-61afef2f2f4b', '01a2d043-0356-77c5-811e-2053a20178eb', 1, 1, 25, '2027-01-01 07:59:42.426+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0522945a-9305-832e-b2db-079f5ee27257', '01a2d043-0356-77c5-811e-2053a20178eb', 2, 1, 25, '2027-01-01 07:59:42.453+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.578982+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('808aec8f-fe35-86e6-a351-d43f4fd9796d', '01a2d043-0356-77c5-811e-2053a20178eb', 4, 1, 25, '2027-01-01 07:59:42.501+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.578982+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e2f367b9-ae9e-8bb7-9dc1-750e6c1b40b2', '01a2d043-0356-77c5-811e-2053a20178eb', 4, 1, 25, '2027-01-01 07:59:42.501+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.578982+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cc427b1d-9c2c-8402-8405-d0370745673f', '01a2d043-0356-77c5-811e-2053a20178eb', 4, 1, 25, '2027-01-01 07:59:42.501+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.578982+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('816c5151-ecdc-8c5b-bbfc-2e498fd4fb96', '01a2d043-0356-77c5-811e-2053a20178eb', 4, 1, 25, '2027-01-01 07:59:42.501+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8d875105-573b-8ffb-80c7-40dd1443ff7e', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 4, 1, 7, '2027-01-01 07:59:42.569+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.618Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.637114+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fc66f145-2ff9-8b30-86ad-7a0a691321aa', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 4, 1, 7, '2027-01-01 07:59:42.569+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.618Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.637114+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ad354797-2e4a-8af9-9505-9181a4495f46', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 4, 1, 7, '2027-01-01 07:59:42.569+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.618Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.637114+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('40b76c67-5c79-826f-8e51-2e8ddc21caee', '01a2d043-03c5-7a0f-b8c7-ff31d850218e', 1, 1, 10, '2027-01-01 07:59:42.57+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('69b163d8-dcea-8b89-b437-9e7490ccc240', '01a2d043-03c5-7a0f-b8c7-ff31d850218e', 3, 1, 10, '2027-01-01 07:59:42.597+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.618Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.637114+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a1456220-e2d7-8bf3-8150-17495cfb1d75', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 3, 1, 7, '2027-01-01 07:59:42.501+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ac89db14-762b-8746-8c46-67e33c1c2068', '01a2d042-ff1b-7709-86e2-6a8b30141c27', 3, 1, 7, '2027-01-01 07:59:42.501+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:42.578982+00', NULL, '2027-01-01 07:59:42.637114+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d989bef1-d5d4-8c31-808a-7fc2feb83815', '01a2d043-03c5-7a0f-b8c7-ff31d850218e', 1, 1, 10, '2027-01-01 07:59:42.57+00', 'requested', 'callback:ok', 'webhook', 'ok', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:42.713Z", "code": 204, "error": null, "status": "Sent", "durationMs": 337}]', '2027-01-01 07:59:43.094543+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1784091b-119f-8eca-b397-51b15bd26753', '01a2d043-0569-74d5-bbb5-226fd5166cd8', 1, 1, 24, '2027-01-01 07:59:42.995+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.051Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.059512+00', NULL, '2027-01-01 07:59:43.21792+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('33fc5d65-e83a-8e81-9cb0-b2ef047bed3a', '01a2d043-03c5-7a0f-b8c7-ff31d850218e', 3, 1, 10, '2027-01-01 07:59:42.597+00', 'decided', 'callback:ok', 'webhook', 'ok', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.425Z", "code": 204, "error": null, "status": "Sent", "durationMs": 28}]', '2027-01-01 07:59:43.464543+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('70845c7e-3d78-8b13-8b74-e5043977e1ee', '01a2d043-0569-74d5-bbb5-226fd5166cd8', 1, 1, 24, '2027-01-01 07:59:42.995+00', 'requested', 'callback:busy', 'webhook', 'busy', 'approval-requested', '{}', false, false, NULL, 'pending', 0, 0, '2027-01-01 08:05:31.323296+00', NULL, NULL, false, NULL, NULL, 'The endpoint is busy (503).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b59b44b4-8558-83c5-be0a-0d352386383d', '01a2d043-0653-73c6-b810-8d912b584deb', 1, 1, 27, '2027-01-01 07:59:43.208+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ac3609c4-1959-8c96-a3b1-fef14a1d5c0f', '01a2d043-0653-73c6-b810-8d912b584deb', 3, 1, 27, '2027-01-01 07:59:43.261+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.352Z", "code": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.368284+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f439ce03-951c-8a1b-95ce-35ac06adedc1', '01a2d043-08d9-77e5-9b7e-9435be53eca2', 2, 1, 8, '2027-01-01 07:59:43.991+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.019Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.028381+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0059a284-2efb-85ed-bddf-48058fd4cf72', '01a2d043-09a3-77fc-bf90-bb38abc2064c', 2, 1, 22, '2027-01-01 07:59:44.079+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.161Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.182942+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('87ea07c3-0383-827f-acdc-3ada846e6fcd', '01a2d043-09a3-77fc-bf90-bb38abc2064c', 3, 1, 22, '2027-01-01 07:59:44.15+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.161Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.182942+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('26f3288a-8b8c-83ca-affc-0a18d31d14fb', '01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 1, 1, 25, '2027-01-01 07:59:44.195+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1774ebe4-42fa-88f4-a642-744c2aa00b85', '01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 3, 1, 25, '2027-01-01 07:59:44.215+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.314Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.322068+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c419c570-5c8a-8429-90f5-98539db4e7cd', '01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 5, 1, 25, '2027-01-01 07:59:44.27+00', 'revoked', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.314Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.322068+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7e0541f3-04a0-89dc-bfe8-50f07ae376e6', '01a2d043-0b18-79a3-ab9b-355b90d4807f', 1, 1, 15, '2027-01-01 07:59:44.416+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f88f4fe8-c07d-8648-b610-d008e68aee23', '01a2d043-0b18-79a3-ab9b-355b90d4807f', 3, 1, 15, '2027-01-01 07:59:44.427+00', 'stageOpened', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.449Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.564056+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b62cfa00-271a-8f7a-8710-a63b794e7afc', '01a2d043-0b47-793b-afb0-8f1c49d6ce63', 1, 1, 5, '2027-01-01 07:59:44.458+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e46b923d-7d94-8c0e-a38f-fb3b301f54ad', '01a2d043-0b47-793b-afb0-8f1c49d6ce63', 3, 1, 5, '2027-01-01 07:59:44.492+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.677Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.684795+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6f030c10-5890-830e-8a96-f3f639f8cb0a', '01a2d043-0c1d-7144-85dd-a2900218103c', 1, 1, 16, '2027-01-01 07:59:44.679+00', 'requested', 'group:local-team', 'in-app', 'group:local-team', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('153e2bb4-1bda-8236-a9b3-dc2f12d80479', '01a2d043-0c1d-7144-85dd-a2900218103c', 3, 1, 16, '2027-01-01 07:59:44.719+00', 'decided', 'group:local-team', 'in-app', 'group:local-team', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.825Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.846722+00', NULL, '2027-01-01 07:59:44.846722+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f8f4139d-5c12-8af8-95d1-e4fd5bbc0d7f', '01a2d043-0c1d-7144-85dd-a2900218103c', 3, 1, 16, '2027-01-01 07:59:44.719+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.825Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.846722+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5593b7ac-abaf-8d04-9941-224d28a802b3', '01a2d043-0ec1-7040-aaee-7e2050695766', 1, 1, 24, '2027-01-01 07:59:45.355+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.390Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.405105+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('902b9bae-b5f0-8670-9f5e-090ed4f3f307', '01a2d043-0b18-79a3-ab9b-355b90d4807f', 3, 1, 15, '2027-01-01 07:59:44.427+00', 'stageOpened', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.449Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.564056+00', '2027-01-01 08:00:05.343815+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('81af5520-6a7c-8dd5-bdfc-01bc063be8cf', '01a2d043-084d-798b-a29d-1c09fcdac6e2', 3, 1, 4, '2027-01-01 07:59:43.798+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.862Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.870356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2edbf1b2-1c59-84d2-bbc4-aae26d775f5b', '01a2d043-084d-798b-a29d-1c09fcdac6e2', 1, 1, 4, '2027-01-01 07:59:43.716+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.729Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.736212+00', NULL, '2027-01-01 07:59:43.870356+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8e8bdb7f-a5d9-8eef-8544-fe934c951940', '01a2d043-0b00-7cc7-adb4-7463f721ff46', 2, 1, 10, '2027-01-01 07:59:44.388+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.449Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.556063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6c8a43d9-4929-841d-a994-21f36c3fbd27', '01a2d043-0b75-7194-af71-74fe8768e125', 1, 1, 7, '2027-01-01 07:59:44.508+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e6b31c69-309e-82b6-a382-4ba3be864b6a', '01a2d043-0b75-7194-af71-74fe8768e125', 3, 1, 7, '2027-01-01 07:59:44.536+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.677Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.705129+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8d4e9b9d-10c1-8152-8e40-7434393712d2', '01a2d043-0b75-7194-af71-74fe8768e125', 4, 1, 7, '2027-01-01 07:59:44.587+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.677Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.705129+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e78f326-498e-8b29-8f54-ff2bc8ca0faf', '01a2d043-0ca8-7132-82c4-6168a0ac0351', 1, 1, 9, '2027-01-01 07:59:44.827+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:44.864Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:44.884829+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('30c66c86-f792-8da4-a985-2c464456436a', '01a2d043-0cee-7ac1-8b10-b805db9ca715', 3, 1, 23, '2027-01-01 07:59:44.92+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.010Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.025229+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f7ef6bd9-688f-858b-b28f-995bba3d0de9', '01a2d043-0cee-7ac1-8b10-b805db9ca715', 3, 1, 23, '2027-01-01 07:59:44.92+00', 'decided', 'service:shop-deploy', 'in-app', 'service:shop-deploy', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.010Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.025229+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7f372d55-e1f6-8e8e-b811-d4de67902d58', '01a2d043-0cee-7ac1-8b10-b805db9ca715', 1, 1, 23, '2027-01-01 07:59:44.899+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, '2027-01-01 07:59:45.202569+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('74a87e57-6247-83f2-a389-4d75c3ececfe', '01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 1, 1, 23, '2027-01-01 07:59:45.23+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('802ddabd-d28c-89ff-9f50-4047298e4eb3', '01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 3, 1, 23, '2027-01-01 07:59:45.254+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.327Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.344722+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43d47fc8-5b44-8fd3-a12d-29c9b767383b', '01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 4, 1, 23, '2027-01-01 07:59:45.308+00', 'resultReported', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-failed', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.327Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.344722+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('08274738-4e0c-8e99-8d63-3b6eb4c7d635', '01a2d043-2620-7fa8-97ed-5ae580f100f4', 1, 1, 4, '2027-01-01 07:59:51.34+00', 'requested', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f56886c6-e0bc-8e78-a051-61ea01b7c129', '01a2d043-2620-7fa8-97ed-5ae580f100f4', 3, 1, 4, '2027-01-01 07:59:51.401+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.428Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.485214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cacc5299-41b8-88a7-9c76-99371989bf46', '01a2d043-2620-7fa8-97ed-5ae580f100f4', 3, 1, 4, '2027-01-01 07:59:51.401+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.428Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.485214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a0bd22b1-0c48-8b16-9d7c-829780097432', '01a2d043-2620-7fa8-97ed-5ae580f100f4', 3, 1, 4, '2027-01-01 07:59:51.401+00', 'stageOpened', 'user:reporter@example.com', 'in-app', 'user:reporter@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.428Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.485214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1c82d878-0032-8ed5-afd9-44dc8d740403', '01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 3, 1, 8, '2027-01-01 07:59:43.167+00', 'commented', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-progress', '{email}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:43.182Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:43.21792+00', '2027-01-01 08:00:05.343831+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e5937abb-ce60-89b3-9823-b37758582eff', '01a2d043-0ec1-7040-aaee-7e2050695766', 2, 1, 24, '2027-01-01 07:59:45.383+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.532Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.54057+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cba4a803-95e5-8cb5-a808-329d92380f8f', '01a2d043-252f-7c5f-9b7d-df0d262fd577', 1, 1, 17, '2027-01-01 07:59:51.102+00', 'requested', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.112Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.148737+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1bb1cba4-b717-8f3f-91d9-1a09c29f6fd0', '01a2d043-275a-7fab-ac97-7afcd5636054', 1, 1, 0, '2027-01-01 07:59:51.65+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ce13c25b-ad5b-8549-8f7c-945465eaaa54', '01a2d043-275a-7fab-ac97-7afcd5636054', 2, 1, 0, '2027-01-01 07:59:51.694+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.754Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.814112+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b71a178c-8f8d-8360-a6c8-64770670200e', '01a2d043-275a-7fab-ac97-7afcd5636054', 2, 1, 0, '2027-01-01 07:59:51.694+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.754Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.814112+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c8ae44d7-1e73-80f5-a1e5-e38380f92614', '01a2d043-27c9-7768-bc22-c16ea663a7f9', 1, 1, 11, '2027-01-01 07:59:51.77+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cf885a2e-0f92-8b6e-8db9-4a020955388b', '01a2d043-27c9-7768-bc22-c16ea663a7f9', 3, 1, 11, '2027-01-01 07:59:51.802+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.939Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.962858+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6004917f-9fef-87a9-8c8e-8bd57fa02a36', '01a2d043-27c9-7768-bc22-c16ea663a7f9', 4, 1, 11, '2027-01-01 07:59:51.869+00', 'revoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.939Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.962858+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bf524927-fd63-88b5-84b9-6d6e9e3ee5c1', '01a2d043-285c-73e0-b16d-011608abafff', 3, 1, 25, '2027-01-01 07:59:51.938+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.003Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.020288+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b85bcee9-1800-82de-8c07-96d508fd9825', '01a2d043-285c-73e0-b16d-011608abafff', 1, 1, 25, '2027-01-01 07:59:51.908+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.939Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.962858+00', NULL, '2027-01-01 07:59:52.020288+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('353316f9-3cd0-82fb-ab4c-7d891d2cb99e', '01a2d043-2972-723c-911d-6a5f64166bf7', 1, 1, 9, '2027-01-01 07:59:52.18+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f3ecff89-51c5-882c-b6ba-6cb1372405ff', '01a2d043-28c7-79e7-b47b-472e58a62749', 1, 1, 7, '2027-01-01 07:59:52.024+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('de74f0c5-8b69-8a5f-a5e5-04cd51fb9009', '01a2d043-0ec1-7040-aaee-7e2050695766', 1, 1, 24, '2027-01-01 07:59:45.355+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:45.390Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:45.405105+00', '2027-01-01 08:00:05.343846+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f10b9600-ac79-84d6-8a17-c7e66518421d', '01a2d043-25a5-71d8-b13f-b78694a6ae74', 1, 1, 20, '2027-01-01 07:59:51.211+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.285Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.293998+00', '2027-01-01 08:00:05.343874+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e74d1542-c51a-8f3b-87fc-2cccb1239858', '01a2d043-28c7-79e7-b47b-472e58a62749', 3, 1, 7, '2027-01-01 07:59:52.044+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.140Z", "code": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.149008+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('847266dc-229e-840c-82a1-3ed5fa527b1c', '01a2d043-291e-7613-bf76-31dd7ce4bfc0', 1, 1, 8, '2027-01-01 07:59:52.098+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('29ffc18c-0616-8267-818c-b75efa03657e', '01a2d043-2620-7fa8-97ed-5ae580f100f4', 4, 1, 4, '2027-01-01 07:59:51.419+00', 'voteCast', 'user:reporter@example.com', 'in-app', 'user:reporter@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.428Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.485214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9f75b69e-67fd-877b-b2f1-7a0c73558b88', '01a2d043-26b9-7dea-886b-814c57a22d4b', 1, 1, 15, '2027-01-01 07:59:51.5+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('aebad990-e96f-8b4a-b761-305f07624b05', '01a2d043-26b9-7dea-886b-814c57a22d4b', 1, 1, 15, '2027-01-01 07:59:51.5+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a7cb95df-0b5a-82ef-8921-064c7ef956e8', '01a2d043-26b9-7dea-886b-814c57a22d4b', 3, 1, 15, '2027-01-01 07:59:51.54+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.614Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.62292+00', NULL, '2027-01-01 07:59:51.62292+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('215b9a20-0cea-89b4-916a-bf7734ef1bbb', '01a2d043-26b9-7dea-886b-814c57a22d4b', 3, 1, 15, '2027-01-01 07:59:51.54+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.614Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.62292+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c7cc954c-5ebb-8e6f-a809-3ab16029390b', '01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', 1, 1, 29, '2027-01-01 07:59:51.559+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.614Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.62292+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('97b52ef1-e6d8-8861-b025-26bdb07c0a5f', '01a2d043-271c-7781-988f-2614b46b30bb', 2, 1, 25, '2027-01-01 07:59:51.588+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.614Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.62292+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7967c58f-da52-84ae-8e9c-ab031570b5cc', '01a2d043-2731-7d20-b2df-77e39a929d3f', 1, 1, 25, '2027-01-01 07:59:51.604+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.754Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.775214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('81212149-063b-88c5-957a-70f6d056aa2d', '01a2d043-2741-72b4-8b52-a9d9658ab2ea', 2, 1, 22, '2027-01-01 07:59:51.629+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:51.754Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:51.775214+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8d591ac4-b3de-8d30-b1f7-114f21d95ef0', '01a2d043-3517-79e6-ab94-fd4cd5225297', 1, 1, 23, '2027-01-01 07:59:55.164+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.177Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.188906+00', NULL, '2027-01-01 07:59:55.427958+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0a0dba28-531f-87e0-8b52-e58171207e05', '01a2d043-3770-7432-88fe-80098f550a84', 3, 1, 22, '2027-01-01 07:59:55.817+00', 'held', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The request is no longer on hold.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e69ba0b6-0626-87ad-908c-7d7b8b4dd4b2', '01a2d043-3770-7432-88fe-80098f550a84', 4, 1, 22, '2027-01-01 07:59:55.866+00', 'voteRetracted', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.942Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.960942+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1152fe96-959b-8f1a-acc3-1c65b09cf703', '01a2d043-37f4-71ee-9c0b-0aed1140341a', 1, 1, 18, '2027-01-01 07:59:55.904+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.942Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.960942+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('87fbbf25-d771-8ea2-ad86-7863e89b3d5e', '01a2d043-3885-74d8-9ac9-b026ba5bd060', 2, 1, 4, '2027-01-01 07:59:56.098+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.266Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.342958+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('17e9223e-a7a5-8e8e-abd0-894989148d14', '01a2d043-3885-74d8-9ac9-b026ba5bd060', 2, 1, 4, '2027-01-01 07:59:56.098+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.266Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.342958+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b85b9c4f-5c10-84b1-aea5-b5bc375539fa', '01a2d043-3885-74d8-9ac9-b026ba5bd060', 1, 1, 4, '2027-01-01 07:59:56.045+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.084Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.096373+00', NULL, '2027-01-01 07:59:56.342958+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('24f99194-a324-83ec-8603-a7cec32142c6', '01a2d043-39df-7bc5-84b3-3e5de1970ccc', 1, 1, 6, '2027-01-01 07:59:56.396+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.552Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.577397+00', '2027-01-01 08:00:05.343889+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ec883939-ee73-8a39-8cd5-2802dcb4848b', '01a2d043-2972-723c-911d-6a5f64166bf7', 3, 1, 9, '2027-01-01 07:59:52.208+00', 'decided', 'user:held@example.com', 'in-app', 'user:held@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.261Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.284795+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6dceb678-8dde-897d-944f-3bae0016119e', '01a2d043-29a1-7d91-99e0-a2e4b38e9a28', 1, 1, 14, '2027-01-01 07:59:52.229+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.261Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.284795+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e463a40b-40e6-8a98-8c40-884c730973fb', '01a2d043-29e1-725b-87f4-94b6d613c86e', 3, 1, 10, '2027-01-01 07:59:52.331+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.464Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.481278+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('20de7551-d0a8-8d9a-af43-eed6fc41a93d', '01a2d043-29e1-725b-87f4-94b6d613c86e', 3, 1, 10, '2027-01-01 07:59:52.331+00', 'stageOpened', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.464Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.481278+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f5165695-ec3a-8f0b-814c-1fb2aaa47cf5', '01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 1, 1, 22, '2027-01-01 07:59:52.401+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('16fbaa64-6795-8b86-9f37-25def4d0712a', '01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 3, 1, 22, '2027-01-01 07:59:52.413+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.464Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.481278+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0378d64e-be8c-8138-88a0-5a19cd7a0cf1', '01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 3, 1, 22, '2027-01-01 07:59:52.413+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.464Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.481278+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('21cd828c-d119-80fb-8bc7-1dc78c9fea47', '01a2d043-29e1-725b-87f4-94b6d613c86e', 1, 1, 10, '2027-01-01 07:59:52.303+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.334Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.341814+00', NULL, '2027-01-01 07:59:52.481278+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('81fa43ba-31bf-8e5e-a595-e60e4f8df049', '01a2d043-3517-79e6-ab94-fd4cd5225297', 3, 1, 23, '2027-01-01 07:59:55.311+00', 'held', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The request is no longer on hold.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1ad93abb-25f9-86a1-8ffa-a4814bbc912d', '01a2d043-3517-79e6-ab94-fd4cd5225297', 4, 1, 23, '2027-01-01 07:59:55.393+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.408Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.427958+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('dcab1956-d7cc-84a5-8b67-a627e39ea02f', '01a2d043-364c-776a-beb4-cfc42a177c33', 3, 1, 25, '2027-01-01 07:59:55.521+00', 'held', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.548Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.564155+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3f1dd4f9-4a8b-8040-bf2b-22112a0bd6da', '01a2d043-364c-776a-beb4-cfc42a177c33', 1, 1, 25, '2027-01-01 07:59:55.476+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, '2027-01-01 07:59:55.684692+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('efa2ba24-b7d5-8e71-b5c8-ea99ebf1a6a4', '01a2d043-3770-7432-88fe-80098f550a84', 1, 1, 22, '2027-01-01 07:59:55.767+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:55.802Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:55.808749+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('94ac7db6-ad71-832d-8333-63680ff212ea', '01a2d043-3902-7408-9db6-5c4a4e4bafca', 1, 1, 2, '2027-01-01 07:59:56.165+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('de18da3f-ada9-854d-92db-7cff053dc140', '01a2d043-3902-7408-9db6-5c4a4e4bafca', 3, 1, 2, '2027-01-01 07:59:56.201+00', 'held', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.266Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.284865+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('eab4a677-d389-834f-befb-3dc5d634ec2b', '01a2d043-397d-76cf-871d-9619f23e5728', 1, 1, 22, '2027-01-01 07:59:56.311+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.436621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('14810501-7937-8ac3-b1c3-4b06f102b45c', '01a2d043-29b8-70a6-b329-a4fea94b4ee3', 1, 1, 5, '2027-01-01 07:59:52.254+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.261Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.284795+00', '2027-01-01 08:00:05.343966+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('11d872d8-a4a9-8b28-9492-5484e3247973', '01a2d043-2a3a-78a7-a59c-444c283cc213', 1, 1, 3, '2027-01-01 07:59:52.381+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:52.464Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:52.481278+00', '2027-01-01 08:00:05.343985+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7a3bef77-abf2-8dcc-a017-7631702abc3c', '01a2d043-3a05-787b-9767-acc02f17070d', 1, 1, 5, '2027-01-01 07:59:56.424+00', 'requested', 'user:passkey@example.com', 'in-app', 'user:passkey@example.com', 'approval-requested', '{email}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('64c6c012-8b7e-8258-98b4-1e9dcd6d6529', '01a2d043-3a05-787b-9767-acc02f17070d', 3, 1, 5, '2027-01-01 07:59:56.444+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.552Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.569194+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('580204d8-a278-835f-82c9-a4ea91d343d3', '01a2d043-3a2e-7c74-b7f1-82132616e4b5', 1, 1, 19, '2027-01-01 07:59:56.469+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{email}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.552Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.569194+00', NULL, '2027-01-01 07:59:58.634005+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f99b2d6e-ee86-4cfd-8964-0691cc330460', '00000000-e854-431b-908d-7ee9de4d4548', 1, 2, 6, '2027-01-01 07:59:59.309554+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'noticed:3', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:59.309Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:59.308649+00', NULL, '2027-01-01 07:59:59.309554+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('73168505-a6f5-4de1-a857-b0b2a256fc2f', '00000000-e854-431b-908d-7ee9de4d4548', 1, 2, 6, '2027-01-01 07:59:59.309554+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'noticed:3', 'pending', 0, 0, '2027-01-01 08:05:31.471927+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:57625: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3e18d360-fae0-8bfe-bdce-40578dd5b58a', '01a2d043-397d-76cf-871d-9619f23e5728', 1, 1, 22, '2027-01-01 07:59:56.311+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:56.376Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:56.436621+00', '2027-01-01 08:00:05.343999+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7ecd5897-7e07-8fbf-947f-8d55f13c525e', '01a2d043-3a2e-7c74-b7f1-82132616e4b5', 2, 1, 19, '2027-01-01 07:59:58.563+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{email}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:58.627Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:58.634005+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4752c81e-cbb2-45f4-9995-d33e2d62ca73', '00000000-0ef5-4402-86a2-5aac1d04668c', 1, 2, 2, '2027-01-01 07:59:59.272759+00', 'notice', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'policy-change', '{}', false, false, 'noticed:2', 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:59.272Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:59.269269+00', NULL, '2027-01-01 07:59:59.272759+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3fe7feb7-2625-4432-8d29-2801ec29e03a', '00000000-0ef5-4402-86a2-5aac1d04668c', 1, 2, 2, '2027-01-01 07:59:59.272759+00', 'notice', 'user:bob@example.com', 'email', 'bob@example.com', 'policy-change', '{}', false, false, 'noticed:2', 'pending', 0, 0, '2027-01-01 08:05:43.320552+00', NULL, NULL, false, NULL, NULL, 'Could not open an SMTP session with 127.0.0.1:57625: Connection refused', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('984ba626-3de2-8f96-97bc-486c0742c8cd', '01a2d043-3a2e-7c74-b7f1-82132616e4b5', 2, 1, 19, '2027-01-01 07:59:58.563+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{email}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T07:59:58.627Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 07:59:58.634005+00', '2027-01-01 08:00:05.2533+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6892091c-f8a5-83a8-9ef6-0f49c35957d4', '01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 3, 1, 6, '2027-01-01 08:00:47.917+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T08:00:47.934Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 08:00:48.034953+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cd80c13d-35d9-821c-93ec-8e364e8c7f2f', '01a2d043-fedb-77a1-a191-57e420f604f2', 1, 1, 6, '2027-01-01 08:00:47.471+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T08:00:47.934Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 08:00:48.034953+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('77153995-80d2-8bb2-9c86-bcbf2c5dd3dc', '01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 1, 1, 6, '2027-01-01 08:00:46.528+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T08:00:46.570Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 08:00:46.70773+00', NULL, '2027-01-01 08:00:48.034953+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('397c9b4a-7ca2-8253-8b58-b24ebb069a72', '01a2d043-fe2b-792b-89b6-3f9e5342e210', 3, 1, 2, '2027-01-01 08:00:47.963+00', 'decided', 'user:oliver', 'in-app', 'user:oliver', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T08:00:48.186Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 08:00:48.206932+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8f0ad255-95f2-8681-a581-b2e6b7663d76', '01a2d043-fe2b-792b-89b6-3f9e5342e210', 1, 1, 2, '2027-01-01 08:00:46.768+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2027-01-01T08:00:47.300Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2027-01-01 08:00:47.330158+00', NULL, '2027-01-01 08:00:48.206932+00', NULL, 0, 0, NULL);


--
-- Data for Name: approval_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_requests VALUES ('01a2d042-f69c-7ca5-8aa1-eae78cb074cc', 'user:ann@example.com', 3, false, '2027-01-01 07:59:39.165+00', 'deploy', NULL, NULL, '{"team": "payments", "größe": "10 µm"}', 'Waits 1', '{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '349563bf4c6ffd49793284f291a313faf3526f8f81f73743078b3d73a2c9dece', 0, 0, 'pending', '2027-01-01 07:59:39.165+00', '2035-12-30 07:59:39.165+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ac77ffb1-9a50-42e2-8d22-7d9b733126ea","at":"2027-01-01T07:59:39.165Z"}],"createdAt":"2027-01-01T07:59:39.165Z","updatedAt":"2027-01-01T07:59:39.165Z","headHash":"349563bf4c6ffd49793284f291a313faf3526f8f81f73743078b3d73a2c9dece","deadline":"2035-12-30T07:59:39.165Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-f74d-71e6-bed1-a760b00c92ed', 'service:ci', 0, false, '2027-01-01 07:59:39.341+00', 'deploy', NULL, NULL, NULL, 'Waits for ever 1', '{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '86cdebacf07082b6641722edc7bbc9eaeeb65a4de7db172ccd7e444feb6c50b7', 0, 0, 'pending', '2027-01-01 07:59:39.341+00', NULL, NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d9b42729-11e0-409b-b701-36c8ac53be49","at":"2027-01-01T07:59:39.341Z"}],"createdAt":"2027-01-01T07:59:39.341Z","updatedAt":"2027-01-01T07:59:39.341Z","headHash":"86cdebacf07082b6641722edc7bbc9eaeeb65a4de7db172ccd7e444feb6c50b7","deadline":null,"decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-f772-7426-84f2-901d3b2466ff', 'user:ann@example.com', 1, false, '2027-01-01 07:59:39.378+00', 'deploy', NULL, NULL, NULL, 'Anybody 1', '{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '039355f454257c0e1cf1f86307f6a66330525020c9c13942fb835121d478a955', 0, 0, 'pending', '2027-01-01 07:59:39.378+00', '2035-12-30 07:59:39.378+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e636bd61-7115-4166-9319-b000c8df0df4","at":"2027-01-01T07:59:39.378Z"}],"createdAt":"2027-01-01T07:59:39.378Z","updatedAt":"2027-01-01T07:59:39.378Z","headHash":"039355f454257c0e1cf1f86307f6a66330525020c9c13942fb835121d478a955","deadline":"2035-12-30T07:59:39.378Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', 'user:ann@example.com', 1, false, '2027-01-01 07:59:39.431+00', 'deploy', NULL, NULL, NULL, 'Anybody has approved 1', '{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '6fadd5e8e5df461bc61a0dac947340c73eaa7feb5949e435e0ae85a714290544', 0, 0, 'approved', '2027-01-01 07:59:39.48+00', NULL, '2027-01-01 07:59:39.48+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[],"channel":"api","at":"2027-01-01T07:59:39.480Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"93d56591-43bb-4661-88de-beda426c2c85","at":"2027-01-01T07:59:39.431Z"},{"id":"9d237f9f-d928-47d1-85e8-29cba31701d5","at":"2027-01-01T07:59:39.480Z"}],"createdAt":"2027-01-01T07:59:39.431Z","updatedAt":"2027-01-01T07:59:39.480Z","headHash":"6fadd5e8e5df461bc61a0dac947340c73eaa7feb5949e435e0ae85a714290544","deadline":"2035-12-30T07:59:39.431Z","decision":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:39.480Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', 'user:oliver', 1, false, '2027-01-01 08:00:46.473+00', NULL, NULL, NULL, NULL, 'Create policy applied', '{"title":"Create policy applied","description":null,"context":{"type":"policy.created","subject":"policy:applied","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:a170b8d8a182ada25c6ac068c185927da3db5369850062beeba6087dcb91e6d2","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"f4f598ba417bef2fe1db9f734a43bdbe20709efb8cca98fad8a9de367423beae","call":{"$type":"policies","edits":[{"name":"applied","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '56fda79c4913016eae9c863f9aff19931f0e70a914227073cba2f1e7b5031118', 0, 0, 'approved', '2027-01-01 08:00:47.877+00', NULL, '2027-01-01 08:00:47.877+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2027-01-01T08:00:47.877Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3900dc3a-4a3b-4190-8f12-2f89b4000f51","at":"2027-01-01T08:00:46.473Z"},{"id":"0b66df80-56d5-4686-a1f8-1bbcb5c186c2","at":"2027-01-01T08:00:47.877Z"}],"createdAt":"2027-01-01T08:00:46.473Z","updatedAt":"2027-01-01T08:00:47.877Z","headHash":"56fda79c4913016eae9c863f9aff19931f0e70a914227073cba2f1e7b5031118","deadline":"2027-01-04T08:00:46.473Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T08:00:47.877Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:39.701+00', 'deploy', NULL, NULL, NULL, 'Approved with inputs 1', '{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"After the decision","channel":"api","at":"2027-01-01T07:59:40.032Z"}]', 5, 'f8163bbdd7ffd8b84db1da9286c5bb5e30cb59d5a0818874e00d1fd9c8bd96b4', 0, 0, 'approved', '2027-01-01 07:59:40.032+00', NULL, '2027-01-01 07:59:39.871+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:39.758Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2027-01-01T07:59:39.871Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"39c60ce0-2f26-464d-bf62-779bdd070c27","at":"2027-01-01T07:59:39.701Z"},{"id":"9ff17d5b-b84d-4230-8945-3f26f7a445f9","at":"2027-01-01T07:59:39.758Z"},{"id":"5db7c19b-d248-4c85-8a48-2fca1447a9e3","at":"2027-01-01T07:59:39.871Z"},{"id":"66406b0f-59b5-44af-a27f-70521df3a9a4","at":"2027-01-01T07:59:40.032Z"}],"createdAt":"2027-01-01T07:59:39.701Z","updatedAt":"2027-01-01T07:59:40.032Z","headHash":"f8163bbdd7ffd8b84db1da9286c5bb5e30cb59d5a0818874e00d1fd9c8bd96b4","deadline":"2035-12-30T07:59:39.701Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket":"CHG-2","share":12.5,"dry":false},"at":"2027-01-01T07:59:39.871Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.088+00', 'deploy', NULL, NULL, NULL, 'Rejected 1', '{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f75d97621a22d717b2a696b56d123af25a8511a20a03b57429eb96b8da20a13a', 0, 0, 'rejected', '2027-01-01 07:59:40.135+00', NULL, '2027-01-01 07:59:40.135+00', 'rejected', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:40.135Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"baca8021-ed88-4f65-98e2-4212fdf07f17","at":"2027-01-01T07:59:40.088Z"},{"id":"4cad3e91-d1d6-4c07-9b9c-874531ea60bb","at":"2027-01-01T07:59:40.135Z"}],"createdAt":"2027-01-01T07:59:40.088Z","updatedAt":"2027-01-01T07:59:40.135Z","headHash":"f75d97621a22d717b2a696b56d123af25a8511a20a03b57429eb96b8da20a13a","deadline":"2035-12-30T07:59:40.088Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null,"at":"2027-01-01T07:59:40.135Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', 'user:oliver', 1, false, '2027-01-01 08:00:46.755+00', NULL, NULL, NULL, NULL, 'Create policy approved', '{"title":"Create policy approved","description":null,"context":{"type":"policy.created","subject":"policy:approved","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:547456d30f7c4c7c6584a1166c2d532cb585a9aa5e15f06156758d2d92c6f9c1","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"2701c3e551a5501a8002d0e27a172fdc9af95a527c6347ca7cec2d16f6fae04d","call":{"$type":"policies","edits":[{"name":"approved","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The approved change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2ce6990926c45b627a9b98800d28438e27e7cf99cb48c1c5408532122ca654e3', 0, 0, 'approved', '2027-01-01 08:00:47.948+00', NULL, '2027-01-01 08:00:47.948+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2027-01-01T08:00:47.948Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c10d1df5-6680-4fa7-a5fb-700779508824","at":"2027-01-01T08:00:46.755Z"},{"id":"3f3c5b25-a1e6-44d9-8691-84a3a77f4082","at":"2027-01-01T08:00:47.948Z"}],"createdAt":"2027-01-01T08:00:46.755Z","updatedAt":"2027-01-01T08:00:47.948Z","headHash":"2ce6990926c45b627a9b98800d28438e27e7cf99cb48c1c5408532122ca654e3","deadline":"2027-01-04T08:00:46.755Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T08:00:47.948Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.191+00', 'deploy', NULL, NULL, NULL, 'One of two rejections 1', '{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '147e587dbe0097ad3b599e29807995092943b22b40885f9a77e41b4eee25149b', 0, 0, 'approved', '2027-01-01 07:59:40.234+00', NULL, '2027-01-01 07:59:40.234+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:40.215Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2027-01-01T07:59:40.234Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c00a53b9-52a3-4606-95d5-6fd35231a5ea","at":"2027-01-01T07:59:40.191Z"},{"id":"40719df4-036f-4680-a4c9-2b182acd1d17","at":"2027-01-01T07:59:40.215Z"},{"id":"f1b61b61-4e30-4887-b997-0a78de3cccd7","at":"2027-01-01T07:59:40.234Z"}],"createdAt":"2027-01-01T07:59:40.191Z","updatedAt":"2027-01-01T07:59:40.234Z","headHash":"147e587dbe0097ad3b599e29807995092943b22b40885f9a77e41b4eee25149b","deadline":"2035-12-30T07:59:40.191Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:40.234Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', 'user:oliver', 1, false, '2027-01-01 08:00:47.466+00', NULL, NULL, NULL, NULL, 'Create policy pending', '{"title":"Create policy pending","description":null,"context":{"type":"policy.created","subject":"policy:pending","after":{"name":null,"version":1,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}},"contextHash":"sha256:3f2ee65a791f6d9013fe0782cea74b19b62be6f28951010309a25cf775673adb","workflowId":null,"jobId":null,"tags":{},"requester":"user:oliver","validForMs":86400000,"highlights":[{"path":null,"before":"/before","after":"/after","label":"Change","kind":"diff","currency":null}],"stages":[{"name":null,"rules":[{"from":["user:carol@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"excludesResetAccounts":true,"forbidsOverride":true,"administration":{"digest":"33a377504730596440b13cf9b48641b9de20b48cb8425c2e45f8f81afa76b811","call":{"$type":"policies","edits":[{"name":"pending","document":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The pending change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"source":null}]}},"requireComment":false,"timeoutMs":259200000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '186fc5382396b0e843a30efd004e05f18206ec7a4451f4eb422cd11f8404d2e3', 0, 0, 'pending', '2027-01-01 08:00:47.466+00', '2027-01-04 08:00:47.466+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"107e9c39-6e09-4800-a75a-e18c45481ef4","at":"2027-01-01T08:00:47.466Z"}],"createdAt":"2027-01-01T08:00:47.466Z","updatedAt":"2027-01-01T08:00:47.466Z","headHash":"186fc5382396b0e843a30efd004e05f18206ec7a4451f4eb422cd11f8404d2e3","deadline":"2027-01-04T08:00:47.466Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.254+00', 'deploy', NULL, NULL, NULL, 'Vote taken back 1', '{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '34a2439a66c92c7a77289febecfb0bacf6b707ea8460ad277b4e1459a974b558', 0, 0, 'pending', '2027-01-01 07:59:40.321+00', '2035-12-30 07:59:40.254+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4d1812a5-9c44-4203-afb5-87c27eb41ddc","at":"2027-01-01T07:59:40.254Z"},{"id":"8d6ddaff-8d88-454a-b78a-70ff18547646","at":"2027-01-01T07:59:40.267Z"},{"id":"c1e39503-1e94-4bfc-9b67-238582ddecc3","at":"2027-01-01T07:59:40.321Z"}],"createdAt":"2027-01-01T07:59:40.254Z","updatedAt":"2027-01-01T07:59:40.321Z","headHash":"34a2439a66c92c7a77289febecfb0bacf6b707ea8460ad277b4e1459a974b558","deadline":"2035-12-30T07:59:40.254Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', 'user:late', 1, false, '2027-01-01 08:00:57.273+00', NULL, NULL, NULL, NULL, 'Overdue', '{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '481e77b2d22ebd121958925736e064a0895c53c4c12ff0860e470f2c518c0a4b', 0, 0, 'pending', '2027-01-01 08:00:57.273+00', '2027-01-01 08:01:00.273+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4a0e8cb6-2ddd-44e6-bcae-91102c59a113","at":"2027-01-01T08:00:57.273Z"}],"createdAt":"2027-01-01T08:00:57.273Z","updatedAt":"2027-01-01T08:00:57.273Z","headHash":"481e77b2d22ebd121958925736e064a0895c53c4c12ff0860e470f2c518c0a4b","deadline":"2027-01-01T08:01:00.273Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.388+00', 'deploy', NULL, NULL, NULL, 'Voted again 1', '{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '0f4394969329bac779c388396fe575c00a7a9b1b7b85312cfed46337f8916610', 0, 0, 'pending', '2027-01-01 07:59:40.454+00', '2035-12-30 07:59:40.388+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:40.454Z"}],"withdrawn":[],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"27de932e-123e-4e62-81c0-7cb8a12c0ba5","at":"2027-01-01T07:59:40.388Z"},{"id":"d4a797c1-1528-4af8-b29d-85e38addf603","at":"2027-01-01T07:59:40.412Z"},{"id":"8aedbc44-c5f2-48a3-879a-87f158a12367","at":"2027-01-01T07:59:40.431Z"},{"id":"1957e4c3-9aed-47ae-b34b-2078dd143058","at":"2027-01-01T07:59:40.454Z"}],"createdAt":"2027-01-01T07:59:40.388Z","updatedAt":"2027-01-01T07:59:40.454Z","headHash":"0f4394969329bac779c388396fe575c00a7a9b1b7b85312cfed46337f8916610","deadline":"2035-12-30T07:59:40.388Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.468+00', 'deploy', NULL, NULL, NULL, 'Delegated 1', '{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'ff057779e112aeaabfd90d258369c0b323b299b2ffc561b4cdb69a8ea76f3fa3', 0, 0, 'pending', '2027-01-01 07:59:40.513+00', '2035-12-30 07:59:40.468+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2027-01-01T07:59:40.513Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e99c464b-2c65-4add-8cfe-2ff7d05615f2","at":"2027-01-01T07:59:40.468Z"},{"id":"6f2cf9dc-e4c7-442d-b68d-0209a757d2d7","at":"2027-01-01T07:59:40.513Z"}],"createdAt":"2027-01-01T07:59:40.468Z","updatedAt":"2027-01-01T07:59:40.513Z","headHash":"ff057779e112aeaabfd90d258369c0b323b299b2ffc561b4cdb69a8ea76f3fa3","deadline":"2035-12-30T07:59:40.468Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.57+00', 'deploy', NULL, NULL, NULL, 'Delegate has voted 1', '{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '471036e48a72013d0f5464d0c251e447e656e64d02c3035f309cc38bb7a8889c', 0, 0, 'pending', '2027-01-01 07:59:40.626+00', '2035-12-30 07:59:40.57+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2027-01-01T07:59:40.626Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2027-01-01T07:59:40.602Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9c51623c-3ca6-4171-bb1e-d589fe1b1bbe","at":"2027-01-01T07:59:40.570Z"},{"id":"c8aeb921-ec6f-4b79-aa1d-cc952991a095","at":"2027-01-01T07:59:40.602Z"},{"id":"f32492a4-8017-4685-b398-3f53219745f4","at":"2027-01-01T07:59:40.626Z"}],"createdAt":"2027-01-01T07:59:40.570Z","updatedAt":"2027-01-01T07:59:40.626Z","headHash":"471036e48a72013d0f5464d0c251e447e656e64d02c3035f309cc38bb7a8889c","deadline":"2035-12-30T07:59:40.570Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.687+00', 'deploy', NULL, NULL, NULL, 'Delegation ended 1', '{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '4a3d6b6b668fa0fa29b498f2d724e183a80493eddb9a8a161aed5fbb35dbf32e', 0, 0, 'pending', '2027-01-01 07:59:40.79+00', '2035-12-30 07:59:40.687+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:40.790Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":[],"at":"2027-01-01T07:59:40.728Z","revokedAt":"2027-01-01T07:59:40.755Z"}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fb1e6dc2-7856-41e1-8243-735e252d6616","at":"2027-01-01T07:59:40.687Z"},{"id":"9597cdf2-dc56-4e21-820e-766074f1e62c","at":"2027-01-01T07:59:40.728Z"},{"id":"7b2dd101-47c9-4e20-9024-d567c411c1aa","at":"2027-01-01T07:59:40.755Z"},{"id":"d439f6e6-8deb-4db1-b37e-fc6af1a936d2","at":"2027-01-01T07:59:40.790Z"}],"createdAt":"2027-01-01T07:59:40.687Z","updatedAt":"2027-01-01T07:59:40.790Z","headHash":"4a3d6b6b668fa0fa29b498f2d724e183a80493eddb9a8a161aed5fbb35dbf32e","deadline":"2035-12-30T07:59:40.687Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.818+00', 'deploy', NULL, NULL, NULL, 'Delegated twice 1', '{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '0b30556729f53daeed1f6cb1c448db9769e0f06573728f83543b780f628a9c19', 0, 0, 'pending', '2027-01-01 07:59:40.901+00', '2035-12-30 07:59:40.818+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2027-01-01T07:59:40.901Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"at":"2027-01-01T07:59:40.840Z","revokedAt":null},{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"at":"2027-01-01T07:59:40.868Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ca81cd67-144a-451f-9f94-38d384190a2b","at":"2027-01-01T07:59:40.818Z"},{"id":"48d76a8c-d0cf-4d89-94dc-07f83d65f6a0","at":"2027-01-01T07:59:40.840Z"},{"id":"d7ad5a09-9983-493e-a7fe-4143530b139b","at":"2027-01-01T07:59:40.868Z"},{"id":"1482f367-d7e6-4edc-8de4-da7e4a6ab8c2","at":"2027-01-01T07:59:40.901Z"}],"createdAt":"2027-01-01T07:59:40.818Z","updatedAt":"2027-01-01T07:59:40.901Z","headHash":"0b30556729f53daeed1f6cb1c448db9769e0f06573728f83543b780f628a9c19","deadline":"2035-12-30T07:59:40.818Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', 'user:ann@example.com', 1, false, '2027-01-01 07:59:40.932+00', 'deploy', NULL, NULL, NULL, 'Discussed 1', '{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Please look","channel":"api","at":"2027-01-01T07:59:40.951Z"},{"by":"user:bob@example.com","text":"Why now?\nSecond line","channel":"api","at":"2027-01-01T07:59:40.974Z"},{"by":"user:ann@example.com","text":"Because ‘of’ it","channel":"api","at":"2027-01-01T07:59:40.991Z"}]', 4, '7afba2ea7291e2a6c16779b1eca4e3ed23cd5451d5900e061b6164cec71a9512', 0, 0, 'pending', '2027-01-01 07:59:40.991+00', '2035-12-30 07:59:40.932+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"099d534a-a8aa-442c-9981-6c2038b51c2f","at":"2027-01-01T07:59:40.932Z"},{"id":"0a807bf7-4c17-469d-8e94-218653eebf15","at":"2027-01-01T07:59:40.951Z"},{"id":"80596176-c1b9-4a63-b00e-11f66963785f","at":"2027-01-01T07:59:40.974Z"},{"id":"37962113-fc2e-4cc7-ad9b-3eeba8f3c0ee","at":"2027-01-01T07:59:40.991Z"}],"createdAt":"2027-01-01T07:59:40.932Z","updatedAt":"2027-01-01T07:59:40.991Z","headHash":"7afba2ea7291e2a6c16779b1eca4e3ed23cd5451d5900e061b6164cec71a9512","deadline":"2035-12-30T07:59:40.932Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:41.021+00', 'deploy', NULL, NULL, NULL, 'Second stage is open 1', '{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'a7733e7bc917139e864e5062d35c0dac2f91c8fc92b36de76e448fecf5442428', 1, 0, 'pending', '2027-01-01 07:59:41.111+00', '2035-12-30 07:59:41.021+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.111Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fd07cffa-67a2-433f-bef6-f2008e5affc7","at":"2027-01-01T07:59:41.021Z"},{"id":"8fde3c05-d70e-49a0-a6f1-ccb7cdd7204a","at":"2027-01-01T07:59:41.111Z"}],"createdAt":"2027-01-01T07:59:41.021Z","updatedAt":"2027-01-01T07:59:41.111Z","headHash":"a7733e7bc917139e864e5062d35c0dac2f91c8fc92b36de76e448fecf5442428","deadline":"2035-12-30T07:59:41.021Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:41.166+00', 'deploy', NULL, NULL, NULL, 'Both stages approved 1', '{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 6, 'cf61fc736a964262d9efaae7fcc9b0fbd960100957930c274af9ea12da1e0aba', 1, 0, 'approved', '2027-01-01 07:59:41.248+00', NULL, '2027-01-01 07:59:41.248+00', 'approved', 'votes', '{"version":6,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.184Z"},{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.200Z"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.248Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5bac60e7-6149-4708-95cb-3bd2fa92d3c2","at":"2027-01-01T07:59:41.166Z"},{"id":"7411b6ef-b7fd-434d-815f-46aa4581ed0f","at":"2027-01-01T07:59:41.184Z"},{"id":"bb5b727d-26f0-4ab8-b3f6-5c615d251405","at":"2027-01-01T07:59:41.200Z"},{"id":"c23e6658-5ddb-4d78-bc2a-3f93345778d5","at":"2027-01-01T07:59:41.248Z"}],"createdAt":"2027-01-01T07:59:41.166Z","updatedAt":"2027-01-01T07:59:41.248Z","headHash":"cf61fc736a964262d9efaae7fcc9b0fbd960100957930c274af9ea12da1e0aba","deadline":"2035-12-30T07:59:41.166Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:41.248Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fee1-7237-b45a-09074a581232', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.281+00', 'deploy', NULL, NULL, NULL, 'Timed out 1', '{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'd7afbd926d2cc46ff249dc59bf07cf2432b0b68c7304c502f777aa258f4faa6b', 0, 0, 'rejected', '2027-01-01 07:59:41.775+00', NULL, '2027-01-01 07:59:41.775+00', 'rejected', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5322305b-abcb-4c97-931a-84f262b55729","at":"2027-01-01T07:59:41.281Z"}],"createdAt":"2027-01-01T07:59:41.281Z","updatedAt":"2027-01-01T07:59:41.775Z","headHash":"d7afbd926d2cc46ff249dc59bf07cf2432b0b68c7304c502f777aa258f4faa6b","deadline":"2027-01-01T07:59:41.681Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:41.775Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.343+00', 'deploy', NULL, NULL, NULL, 'Reminded, escalated, timed out 1', '{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'e161660ebf29da578a0a7f37575eef361a4c2e0372d7759e918e546f70c32f30', 0, 1, 'rejected', '2027-01-01 07:59:42.564+00', NULL, '2027-01-01 07:59:42.564+00', 'rejected', 'timeout', '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":1,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"85503693-a194-4408-a342-9e5d7f202b0a","at":"2027-01-01T07:59:41.343Z"}],"createdAt":"2027-01-01T07:59:41.343Z","updatedAt":"2027-01-01T07:59:42.564Z","headHash":"e161660ebf29da578a0a7f37575eef361a4c2e0372d7759e918e546f70c32f30","deadline":"2027-01-01T07:59:42.543Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.564Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-fefc-74ce-9589-5879c545f4c2', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.309+00', 'deploy', NULL, NULL, NULL, 'Approved by timeout 1', '{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'b0192e228903acf216bf91be03c8f55248a3280a67421e8d969a35f19f1894a2', 0, 0, 'approved', '2027-01-01 07:59:42.087+00', NULL, '2027-01-01 07:59:42.087+00', 'approved', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"be252835-8632-4b83-9021-510525b51a97","at":"2027-01-01T07:59:41.309Z"}],"createdAt":"2027-01-01T07:59:41.309Z","updatedAt":"2027-01-01T07:59:42.087Z","headHash":"b0192e228903acf216bf91be03c8f55248a3280a67421e8d969a35f19f1894a2","deadline":"2027-01-01T07:59:41.709Z","decision":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.087Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.425+00', 'deploy', NULL, NULL, NULL, 'Rejected and out of reach 1', '{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '8999db052fc86d7b5b18dcc67f9110eab9a782aca406a50afcbaf9d99daf757a', 0, 0, 'rejected', '2027-01-01 07:59:41.45+00', NULL, '2027-01-01 07:59:41.45+00', 'rejected', 'unreachable', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.450Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4b727c4b-c332-4378-a55f-3f8432f1652e","at":"2027-01-01T07:59:41.425Z"},{"id":"da219567-848e-4b30-8026-b68bceb82bb9","at":"2027-01-01T07:59:41.450Z"}],"createdAt":"2027-01-01T07:59:41.425Z","updatedAt":"2027-01-01T07:59:41.450Z","headHash":"8999db052fc86d7b5b18dcc67f9110eab9a782aca406a50afcbaf9d99daf757a","deadline":"2035-12-30T07:59:41.425Z","decision":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:41.450Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-ff53-7157-b600-849148081aaa', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.395+00', 'deploy', NULL, NULL, NULL, 'Escalated by time 1', '{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'dabef2d0c7e2a7ebada6506dbb4df6ef3e8d251962976eec81440a3db0101465', 0, 1, 'pending', '2027-01-01 07:59:41.974+00', '2035-12-30 07:59:41.395+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ae1b793b-f525-485e-af6c-dd44688e19e5","at":"2027-01-01T07:59:41.395Z"}],"createdAt":"2027-01-01T07:59:41.395Z","updatedAt":"2027-01-01T07:59:41.974Z","headHash":"dabef2d0c7e2a7ebada6506dbb4df6ef3e8d251962976eec81440a3db0101465","deadline":"2035-12-30T07:59:41.395Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.481+00', 'deploy', NULL, NULL, NULL, 'Escalated because out of reach 1', '{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2484f93d1267454a9071ab1f9e430311a24f6839d7324a2d2ad930882d4f0bcd', 0, 1, 'pending', '2027-01-01 07:59:41.491+00', '2035-12-30 07:59:41.481+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:41.491Z"}],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6cf3685b-e3e2-4dd7-81cd-354221a6b345","at":"2027-01-01T07:59:41.481Z"},{"id":"d4764d3e-1b8c-408f-be54-037978d33c90","at":"2027-01-01T07:59:41.491Z"}],"createdAt":"2027-01-01T07:59:41.481Z","updatedAt":"2027-01-01T07:59:41.491Z","headHash":"2484f93d1267454a9071ab1f9e430311a24f6839d7324a2d2ad930882d4f0bcd","deadline":"2035-12-30T07:59:41.481Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d042-ffe4-7f63-bfa5-2bd6491786d7', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.54+00', 'deploy', NULL, NULL, NULL, 'Withdrawn 1', '{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'e5bb787c420abb7bc5661cd6fff876b6e6e737bf6ba3bd25bc34f10cbc96175f', 0, 0, 'cancelled', '2027-01-01 07:59:41.577+00', NULL, '2027-01-01 07:59:41.577+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"74182667-356f-4c26-80fa-b088bc1b12c1","at":"2027-01-01T07:59:41.540Z"},{"id":"9f00610b-ff7e-4046-8880-a28307f69893","at":"2027-01-01T07:59:41.577Z"}],"createdAt":"2027-01-01T07:59:41.540Z","updatedAt":"2027-01-01T07:59:41.577Z","headHash":"e5bb787c420abb7bc5661cd6fff876b6e6e737bf6ba3bd25bc34f10cbc96175f","deadline":"2035-12-30T07:59:41.540Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null,"at":"2027-01-01T07:59:41.577Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-003c-7ec5-b92d-dbb810b14443', 'service:ci', 1, false, '2027-01-01 07:59:41.63+00', 'deploy', NULL, NULL, NULL, 'Stopped by an operator 1', '{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '82c6b859925b743f7d756f4c7c48035ff73df6091d6446ac0fb2de7fa4493dbb', 0, 0, 'cancelled', '2027-01-01 07:59:41.65+00', NULL, '2027-01-01 07:59:41.65+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"cfa98c99-0ad0-4034-b5fa-9a8772e0cc2d","at":"2027-01-01T07:59:41.630Z"},{"id":"b2ac588a-fed1-49b7-aaef-9ca4cbb40426","at":"2027-01-01T07:59:41.650Z"}],"createdAt":"2027-01-01T07:59:41.630Z","updatedAt":"2027-01-01T07:59:41.650Z","headHash":"82c6b859925b743f7d756f4c7c48035ff73df6091d6446ac0fb2de7fa4493dbb","deadline":"2035-12-30T07:59:41.630Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null,"at":"2027-01-01T07:59:41.650Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0063-7ee3-9821-9fe30efcd230', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.668+00', 'deploy', NULL, NULL, NULL, 'Overridden 1', '{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '0f279c385b002e259d5b77dd8274f42b37ef339c31d8cca63f5a2a60fce1d12f', 0, 0, 'approved', '2027-01-01 07:59:41.741+00', NULL, '2027-01-01 07:59:41.741+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"03caed56-d3cf-411a-b39c-ffe3d7cf4544","at":"2027-01-01T07:59:41.668Z"},{"id":"0f01f2d5-040e-435a-80a3-b3d012a7ed8f","at":"2027-01-01T07:59:41.741Z"}],"createdAt":"2027-01-01T07:59:41.668Z","updatedAt":"2027-01-01T07:59:41.741Z","headHash":"0f279c385b002e259d5b77dd8274f42b37ef339c31d8cca63f5a2a60fce1d12f","deadline":"2035-12-30T07:59:41.668Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"at":"2027-01-01T07:59:41.741Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', 'user:ann@example.com', 1, false, '2027-01-01 07:59:41.837+00', 'deploy', NULL, NULL, NULL, 'Overridden, no 1', '{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '9d500e2506b7f591c74637f11639f6222b33b761de4e752a50907d963205c771', 0, 0, 'rejected', '2027-01-01 07:59:41.857+00', NULL, '2027-01-01 07:59:41.857+00', 'rejected', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f1f7d3b3-9ad3-457e-9588-ece55f741af5","at":"2027-01-01T07:59:41.837Z"},{"id":"a0c74f92-f582-4e3e-a833-f3c4f2d03a9b","at":"2027-01-01T07:59:41.857Z"}],"createdAt":"2027-01-01T07:59:41.837Z","updatedAt":"2027-01-01T07:59:41.857Z","headHash":"9d500e2506b7f591c74637f11639f6222b33b761de4e752a50907d963205c771","deadline":"2035-12-30T07:59:41.837Z","decision":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"at":"2027-01-01T07:59:41.857Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-01d1-71fc-806a-a91aee9de9d8', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.042+00', 'deploy', NULL, NULL, NULL, 'Approved by condition 1', '{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'b7431367b00760788a8db8d1ad1b8726048f8d0a34b88009dbbe6251230d939f', 0, 0, 'approved', '2027-01-01 07:59:42.042+00', NULL, '2027-01-01 07:59:42.042+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"773348fe-05ef-489b-aab8-1233006725a8","at":"2027-01-01T07:59:42.042Z"}],"createdAt":"2027-01-01T07:59:42.042Z","updatedAt":"2027-01-01T07:59:42.042Z","headHash":"b7431367b00760788a8db8d1ad1b8726048f8d0a34b88009dbbe6251230d939f","deadline":"2035-12-30T07:59:42.042Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.042Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-027b-7d16-8463-717116b07726', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.203+00', 'deploy', NULL, NULL, NULL, 'Condition does not hold 1', '{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '5552ea86b52193cc6df2c797b0a4b78e658775803d99ddc30227b9173a00f433', 0, 0, 'pending', '2027-01-01 07:59:42.203+00', '2035-12-30 07:59:42.203+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c4799371-f021-4c3c-a629-b3a484631981","at":"2027-01-01T07:59:42.203Z"}],"createdAt":"2027-01-01T07:59:42.203Z","updatedAt":"2027-01-01T07:59:42.203Z","headHash":"5552ea86b52193cc6df2c797b0a4b78e658775803d99ddc30227b9173a00f433","deadline":"2035-12-30T07:59:42.203Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', 'user:ann@example.com', 1, true, '2027-01-01 07:59:42.257+00', 'deploy', NULL, NULL, NULL, 'Own request 1', '{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'b5177364ee33d8eaf615a06e89a801742e18b2ccd3038f7fc46bade70f229414', 0, 0, 'approved', '2027-01-01 07:59:42.308+00', NULL, '2027-01-01 07:59:42.308+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:42.308Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9f953a26-a93e-4c39-b733-88414f729455","at":"2027-01-01T07:59:42.257Z"},{"id":"bcd75384-f7c5-4d75-b1ce-36de8a83eb7c","at":"2027-01-01T07:59:42.308Z"}],"createdAt":"2027-01-01T07:59:42.257Z","updatedAt":"2027-01-01T07:59:42.308Z","headHash":"b5177364ee33d8eaf615a06e89a801742e18b2ccd3038f7fc46bade70f229414","deadline":"2035-12-30T07:59:42.257Z","decision":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.308Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.333+00', 'deploy', NULL, NULL, NULL, 'Somebody was reminded 1', '{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '762af26482915a157cc4aafcebedf930bbe4c1096598cc4a22e0726b9f7761cc', 0, 0, 'pending', '2027-01-01 07:59:42.363+00', '2035-12-30 07:59:42.333+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"nudges":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":"2027-01-01T07:59:42.363Z","keys":[],"recentCommands":[{"id":"66ba1488-840d-4998-9aac-a6c914f80d86","at":"2027-01-01T07:59:42.333Z"},{"id":"267af860-42ca-4ce8-8ffd-eeaf4271cbad","at":"2027-01-01T07:59:42.363Z"}],"createdAt":"2027-01-01T07:59:42.333Z","updatedAt":"2027-01-01T07:59:42.363Z","headHash":"762af26482915a157cc4aafcebedf930bbe4c1096598cc4a22e0726b9f7761cc","deadline":"2035-12-30T07:59:42.333Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.533+00', 'deploy', NULL, NULL, NULL, 'Told a program 1', '{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"}', NULL, 3, '9eb578848d79f9b49383d4e37bf573761e0ba295188ff15ab785d659fb144a58', 0, 0, 'approved', '2027-01-01 07:59:42.593+00', NULL, '2027-01-01 07:59:42.593+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:42.593Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"019c0620-0660-4ea4-a29b-e93c169f08bf","at":"2027-01-01T07:59:42.533Z"},{"id":"72e68f83-faae-4173-968f-fed2b983dd7c","at":"2027-01-01T07:59:42.593Z"}],"createdAt":"2027-01-01T07:59:42.533Z","updatedAt":"2027-01-01T07:59:42.593Z","headHash":"9eb578848d79f9b49383d4e37bf573761e0ba295188ff15ab785d659fb144a58","deadline":"2035-12-30T07:59:42.533Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.593Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.395+00', 'deploy', NULL, NULL, NULL, 'Away 1', '{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '6d189bce3ec3809483bee2eb932bb9e633f5103d1e4cec3dbc857363ae965981', 0, 0, 'pending', '2027-01-01 07:59:42.395+00', '2035-12-30 07:59:42.395+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"at":"2027-01-01T07:59:42.395Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"daf07fb7-dacb-4133-9a1f-1dbb64bcec16","at":"2027-01-01T07:59:42.395Z"}],"createdAt":"2027-01-01T07:59:42.395Z","updatedAt":"2027-01-01T07:59:42.395Z","headHash":"6d189bce3ec3809483bee2eb932bb9e633f5103d1e4cec3dbc857363ae965981","deadline":"2035-12-30T07:59:42.395Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:42.423+00', 'deploy', NULL, NULL, NULL, 'Long words 1', '{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'a8ca88b1cca174465fc86e6997ef98663fcfc860952ebfc275e74c1ffd15dd2b', 0, 0, 'approved', '2027-01-01 07:59:42.481+00', NULL, '2027-01-01 07:59:42.481+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:42.441Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2027-01-01T07:59:42.481Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fc7b9031-3300-4867-a2fa-de4612f0134f","at":"2027-01-01T07:59:42.423Z"},{"id":"fd8b23ec-21d4-494c-b339-9bb17b9ec8d5","at":"2027-01-01T07:59:42.441Z"},{"id":"5d2bdcfd-309c-46af-b43f-5c2c87ee2eed","at":"2027-01-01T07:59:42.481Z"}],"createdAt":"2027-01-01T07:59:42.423Z","updatedAt":"2027-01-01T07:59:42.481Z","headHash":"a8ca88b1cca174465fc86e6997ef98663fcfc860952ebfc275e74c1ffd15dd2b","deadline":"2035-12-30T07:59:42.423Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.481Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.624+00', 'deploy', NULL, NULL, NULL, 'Program is gone 1', '{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"}', NULL, 3, 'a2b27a16fcff8dc02f0ae39b818e1c3733bd0a2623288459c3e71250c15c1ef3', 0, 0, 'approved', '2027-01-01 07:59:42.757+00', NULL, '2027-01-01 07:59:42.757+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:42.757Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"516205bb-55c4-43a5-a48a-90707273d150","at":"2027-01-01T07:59:42.624Z"},{"id":"ac5446ef-5055-4d38-8e34-e2bb9f7e37ff","at":"2027-01-01T07:59:42.757Z"}],"createdAt":"2027-01-01T07:59:42.624Z","updatedAt":"2027-01-01T07:59:42.757Z","headHash":"a2b27a16fcff8dc02f0ae39b818e1c3733bd0a2623288459c3e71250c15c1ef3","deadline":"2035-12-30T07:59:42.624Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:42.757Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', 'user:ann@example.com', 1, false, '2027-01-01 07:59:42.954+00', 'deploy', NULL, NULL, NULL, 'Program has no time 1', '{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"}', NULL, 3, '0ba2c7800ee3bcd9112325e3c986c17d4328ddf4e45a179a636327a97ad84496', 0, 0, 'approved', '2027-01-01 07:59:43.074+00', NULL, '2027-01-01 07:59:43.074+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:43.074Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d09f1eb6-81af-4066-8efb-04958c835864","at":"2027-01-01T07:59:42.954Z"},{"id":"00b38926-8ae9-440d-bd55-499ccbc10e50","at":"2027-01-01T07:59:43.074Z"}],"createdAt":"2027-01-01T07:59:42.954Z","updatedAt":"2027-01-01T07:59:43.074Z","headHash":"0ba2c7800ee3bcd9112325e3c986c17d4328ddf4e45a179a636327a97ad84496","deadline":"2035-12-30T07:59:42.954Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:43.074Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', 'user:ann@example.com', 1, false, '2027-01-01 07:59:43.098+00', 'deploy', 'create-1', 'a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf', NULL, 'Repeated 1', '{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Once","channel":"api","at":"2027-01-01T07:59:43.161Z"}]', 3, 'b094206af39b9562d489f798f025abbb46ef48c037a56af5613d9ec6713804fd', 0, 0, 'pending', '2027-01-01 07:59:43.161+00', '2035-12-30 07:59:43.098+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:43.137Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"}],"recentCommands":[{"id":"b851e002-35c4-4a69-bfe2-7b14cdb70e4f","at":"2027-01-01T07:59:43.098Z"},{"id":"eaf8ef97-74a8-498b-8c4b-ae4b785bfbe8","at":"2027-01-01T07:59:43.137Z"},{"id":"effe32db-ae5a-46f1-b79e-f0a9c644dd3e","at":"2027-01-01T07:59:43.161Z"}],"createdAt":"2027-01-01T07:59:43.098Z","updatedAt":"2027-01-01T07:59:43.161Z","headHash":"b094206af39b9562d489f798f025abbb46ef48c037a56af5613d9ec6713804fd","deadline":"2035-12-30T07:59:43.098Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', 'user:ann@example.com', 1, false, '2027-01-01 07:59:43.187+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:cf72c30777fee3d88995fa393f946601bd490a165b6dcbcaada1c3f99371d7dd","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, '9c8c64b92821a9324c8b655a2face65535cffc66732b967db565a414b82545c4', 0, 0, 'rejected', '2027-01-01 07:59:43.479+00', NULL, '2027-01-01 07:59:43.247+00', 'rejected', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:43.247Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"86e6fb65-3253-41cc-a6b7-c04f8992b882","at":"2027-01-01T07:59:43.187Z"},{"id":"5b3c3c42-c6e0-43b2-9c24-1893ad4e5d12","at":"2027-01-01T07:59:43.247Z"},{"id":"a35c6adc-a188-4b76-83c5-d9f28e85ae8d","at":"2027-01-01T07:59:43.479Z"}],"createdAt":"2027-01-01T07:59:43.187Z","updatedAt":"2027-01-01T07:59:43.479Z","headHash":"9c8c64b92821a9324c8b655a2face65535cffc66732b967db565a414b82545c4","deadline":"2035-12-30T07:59:43.187Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:43.247Z"},"erased":true}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', 'service:ci', 1, false, '2027-01-01 07:59:45.227+00', 'deploy', NULL, NULL, NULL, 'Failed 1', '{"title":"Failed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c5691da8cd4bd7473fe491f20fc70ba5f8bc366f526e829bd18227dd6cc0c75c', 0, 0, 'approved', '2027-01-01 07:59:45.295+00', NULL, '2027-01-01 07:59:45.246+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:45.246Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"32b96ac6-2a25-4d15-a455-02d692459f2f","at":"2027-01-01T07:59:45.227Z"},{"id":"ac3dfc76-558e-44b0-ae78-48859b24fa1f","at":"2027-01-01T07:59:45.246Z"},{"id":"dd6642f5-3653-4e64-80fe-25fc001dc4c5","at":"2027-01-01T07:59:45.295Z"}],"createdAt":"2027-01-01T07:59:45.227Z","updatedAt":"2027-01-01T07:59:45.295Z","headHash":"c5691da8cd4bd7473fe491f20fc70ba5f8bc366f526e829bd18227dd6cc0c75c","deadline":"2035-12-30T07:59:45.227Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:45.246Z"},"erased":false,"result":{"outcome":"failed","exitCode":1,"message":"The health check timed out.","link":null,"at":"2027-01-01T07:59:45.295Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', 'user:agent', 1, false, '2027-01-01 07:59:43.695+00', NULL, NULL, NULL, NULL, 'Allowance is active 1', '{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 5, 'cd85aad79865fcbcdb50df5a8daa0656c74dd2ca795c77cdef990b9e0b7f39de', 0, 0, 'approved', '2027-01-01 07:59:44.06+00', NULL, '2027-01-01 07:59:43.779+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:43.779Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"622de0dd-7a37-4720-88c7-2fee1e1c2703","at":"2027-01-01T07:59:43.695Z"},{"id":"b8210c6b-c9d6-41be-8613-cffd39ab5e6b","at":"2027-01-01T07:59:43.779Z"},{"id":"bfc0e821-4c7e-48f3-8bfc-988815d6b308","at":"2027-01-01T07:59:43.945Z"},{"id":"ca5a9ece-1f3e-46ab-9665-f10d6dbc08b1","at":"2027-01-01T07:59:44.060Z"}],"createdAt":"2027-01-01T07:59:43.695Z","updatedAt":"2027-01-01T07:59:44.060Z","headHash":"cd85aad79865fcbcdb50df5a8daa0656c74dd2ca795c77cdef990b9e0b7f39de","deadline":"2035-12-30T07:59:43.695Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:43.779Z"},"erased":false,"allowance":{"call":"623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83","uses":5,"forMs":86400000,"until":"2027-01-02T07:59:43.779Z","used":[{"approval":"01a2d043-08d9-77e5-9b7e-9435be53eca2","at":"2027-01-01T07:59:43.945Z"},{"approval":"01a2d043-09a3-77fc-bf90-bb38abc2064c","at":"2027-01-01T07:59:44.060Z"}]}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-08d9-77e5-9b7e-9435be53eca2', 'user:agent', 1, false, '2027-01-01 07:59:43.981+00', NULL, NULL, NULL, NULL, 'Covered 1', '{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '7e35dc044fc0c105f5f3e591caa55e75a0e68493db7f778f515e324aa7bc3c90', 0, 0, 'approved', '2027-01-01 07:59:43.981+00', NULL, '2027-01-01 07:59:43.981+00', 'approved', 'allowance', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"41a39600-36f9-418b-a424-bd860f4d9a3f","at":"2027-01-01T07:59:43.981Z"}],"createdAt":"2027-01-01T07:59:43.981Z","updatedAt":"2027-01-01T07:59:43.981Z","headHash":"7e35dc044fc0c105f5f3e591caa55e75a0e68493db7f778f515e324aa7bc3c90","deadline":"2035-12-30T07:59:43.981Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:43.981Z","allowance":"01a2d043-084d-798b-a29d-1c09fcdac6e2"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', 'user:agent', 1, false, '2027-01-01 07:59:44.071+00', NULL, NULL, NULL, NULL, 'Covered and revoked 1', '{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '06ba0efa0058633013536d242a09880c5e282444223c101f93c273fff8219325', 0, 0, 'approved', '2027-01-01 07:59:44.139+00', NULL, '2027-01-01 07:59:44.071+00', 'approved', 'allowance', '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9ff38618-ba9f-4c1b-beaf-ddcf19e2ef20","at":"2027-01-01T07:59:44.071Z"},{"id":"37b9d36d-bdc6-46e9-a30f-912f2dd22976","at":"2027-01-01T07:59:44.139Z"}],"createdAt":"2027-01-01T07:59:44.071Z","updatedAt":"2027-01-01T07:59:44.139Z","headHash":"06ba0efa0058633013536d242a09880c5e282444223c101f93c273fff8219325","deadline":"2035-12-30T07:59:44.071Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.071Z","allowance":"01a2d043-084d-798b-a29d-1c09fcdac6e2"},"erased":false,"revocation":{"by":"user:agent","reason":"Wrong file","at":"2027-01-01T07:59:44.139Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0b00-7cc7-adb4-7463f721ff46', 'user:agent', 1, false, '2027-01-01 07:59:44.384+00', NULL, NULL, NULL, NULL, 'Rejected by a rule 1', '{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '8f7d82ded43676d4bc865bed5f5c06ee619af8fe0d180344521fd72d52d5e92f', 0, 0, 'rejected', '2027-01-01 07:59:44.384+00', NULL, '2027-01-01 07:59:44.384+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"bf628604-d098-41ef-8f92-453f0bf91241","at":"2027-01-01T07:59:44.384Z"}],"createdAt":"2027-01-01T07:59:44.384Z","updatedAt":"2027-01-01T07:59:44.384Z","headHash":"8f7d82ded43676d4bc865bed5f5c06ee619af8fe0d180344521fd72d52d5e92f","deadline":"2035-12-30T07:59:44.384Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null,"at":"2027-01-01T07:59:44.384Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', 'user:agent', 1, false, '2027-01-01 07:59:44.191+00', NULL, NULL, NULL, NULL, 'Allowance ended by a revocation 1', '{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:agent","text":"After the revocation","channel":"api","at":"2027-01-01T07:59:44.348Z"}]', 6, 'afa4873a86199ccd71ab5c1e98e26554beb5bf62df055aa52e8c0e4da6dccab2', 0, 0, 'approved', '2027-01-01 07:59:44.348+00', NULL, '2027-01-01 07:59:44.211+00', 'approved', 'votes', '{"version":6,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:44.211Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"85d35e96-8c69-4832-8367-a296a95cc509","at":"2027-01-01T07:59:44.191Z"},{"id":"e03582d6-58a4-4c48-9e74-e36992a0a038","at":"2027-01-01T07:59:44.211Z"},{"id":"fa6f121b-1f54-44c3-b55c-6a8cdd74f8ed","at":"2027-01-01T07:59:44.250Z"},{"id":"86641e08-7538-4507-90c5-aa379bee408b","at":"2027-01-01T07:59:44.348Z"}],"createdAt":"2027-01-01T07:59:44.191Z","updatedAt":"2027-01-01T07:59:44.348Z","headHash":"afa4873a86199ccd71ab5c1e98e26554beb5bf62df055aa52e8c0e4da6dccab2","deadline":"2035-12-30T07:59:44.191Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.211Z"},"erased":false,"allowance":{"call":"98bd540312b876713c225bec2bfc834493928289db1945861dde9baa2f404c33","uses":5,"forMs":86400000,"until":"2027-01-01T07:59:44.250Z","used":[],"ended":"revocation"},"revocation":{"by":"user:bob@example.com","reason":"Too broad","at":"2027-01-01T07:59:44.250Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', 'user:agent', 1, false, '2027-01-01 07:59:44.408+00', NULL, NULL, NULL, NULL, 'Needs the conditional stage 1', '{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f0013094c138f7668afc9093dcca6b0b8e3ea1065e0930cc7791f721db65c380', 1, 0, 'pending', '2027-01-01 07:59:44.422+00', '2035-12-30 07:59:44.408+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:44.422Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"334fbc8f-2eed-43a0-961c-df954062dcd4","at":"2027-01-01T07:59:44.408Z"},{"id":"50382d53-c2a9-4123-80dd-9eec66aff412","at":"2027-01-01T07:59:44.422Z"}],"createdAt":"2027-01-01T07:59:44.408Z","updatedAt":"2027-01-01T07:59:44.422Z","headHash":"f0013094c138f7668afc9093dcca6b0b8e3ea1065e0930cc7791f721db65c380","deadline":"2035-12-30T07:59:44.408Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', 'user:ann@example.com', 1, false, '2027-01-01 07:59:44.455+00', 'deploy', NULL, NULL, NULL, 'Expired 1', '{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'c4a4e31f5161619471485d7814dad07fc50379fd90ad187a838e7c71c371dc4c', 0, 0, 'approved', '2027-01-01 07:59:44.476+00', NULL, '2027-01-01 07:59:44.476+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:44.476Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d6927fe5-dca6-427f-9c2c-7ceb9e521732","at":"2027-01-01T07:59:44.455Z"},{"id":"40713e20-139f-4b8d-97c4-6506050e9041","at":"2027-01-01T07:59:44.476Z"}],"createdAt":"2027-01-01T07:59:44.455Z","updatedAt":"2027-01-01T07:59:44.476Z","headHash":"c4a4e31f5161619471485d7814dad07fc50379fd90ad187a838e7c71c371dc4c","deadline":"2035-12-30T07:59:44.455Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.476Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', 'user:ann@example.com', 1, false, '2027-01-01 07:59:44.501+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 5, 'e413f07694f0617fa821b27acf12fd43bf4b8bc48b3cea0cc27f8ff396b47f7f', 0, 0, 'approved', '2027-01-01 07:59:44.627+00', NULL, '2027-01-01 07:59:44.528+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:44.528Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2360a289-7185-49f5-8726-74d3d6fbdb00","at":"2027-01-01T07:59:44.501Z"},{"id":"67c285ca-2c25-4a52-a31c-0a0cea565133","at":"2027-01-01T07:59:44.528Z"},{"id":"c333be82-00a0-4b68-b835-2df131330710","at":"2027-01-01T07:59:44.583Z"},{"id":"aeee8799-7c4c-4b47-a2ca-b76a9d5e44a5","at":"2027-01-01T07:59:44.627Z"}],"createdAt":"2027-01-01T07:59:44.501Z","updatedAt":"2027-01-01T07:59:44.627Z","headHash":"e413f07694f0617fa821b27acf12fd43bf4b8bc48b3cea0cc27f8ff396b47f7f","deadline":"2035-12-30T07:59:44.501Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.528Z"},"erased":true,"revocation":{"by":"user:ann@example.com","reason":null,"at":"2027-01-01T07:59:44.583Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', 'user:ann@example.com', 1, false, '2027-01-01 07:59:44.669+00', 'deploy', NULL, NULL, NULL, 'Approved with a local account 1', '{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2c45ad3301feb1007c8070b339690ebad773840208c03506639476f3dee2d5d1', 0, 0, 'approved', '2027-01-01 07:59:44.712+00', NULL, '2027-01-01 07:59:44.712+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"channel":"web","at":"2027-01-01T07:59:44.712Z","person":"01a2d042-d654-75ee-a988-41589c347899","invitedBy":"user:oliver","signIn":{"method":"password","at":"2027-01-01T07:59:32.393Z"}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"040859f2-ce80-4e4e-83e8-ac7dbec9560e","at":"2027-01-01T07:59:44.669Z"},{"id":"89e22c03-f377-43c2-8000-15401eb578d7","at":"2027-01-01T07:59:44.712Z"}],"createdAt":"2027-01-01T07:59:44.669Z","updatedAt":"2027-01-01T07:59:44.712Z","headHash":"2c45ad3301feb1007c8070b339690ebad773840208c03506639476f3dee2d5d1","deadline":"2035-12-30T07:59:44.669Z","decision":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.712Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', 'service:shop-deploy', 1, false, '2027-01-01 07:59:44.811+00', 'deploy', NULL, NULL, NULL, 'Workload waits 1', '{"title":"Workload waits 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]}],"workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":"production","rules":[{"from":["user:bob@example.com"],"min":1}],"when":{"claim":"/environment","op":"eq","value":"production"},"mandatory":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[{"index":0,"name":"production","when":{"claim":"/environment","op":"eq","value":"production"},"result":{"held":true,"findings":[{"op":"eq","value":"production","actual":"production","claim":"/environment","held":true}]}}],"autoReject":[]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '297addb47f639ca1ced2d15fc892f429081d59e96d22b40f45918603544a6b63', 0, 0, 'pending', '2027-01-01 07:59:44.811+00', '2035-12-30 07:59:44.811+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"bb1639d4-2e0f-468c-a55b-1ddaab6ccdb2","at":"2027-01-01T07:59:44.811Z"}],"createdAt":"2027-01-01T07:59:44.811Z","updatedAt":"2027-01-01T07:59:44.811Z","headHash":"297addb47f639ca1ced2d15fc892f429081d59e96d22b40f45918603544a6b63","deadline":"2035-12-30T07:59:44.811Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', 'service:shop-deploy', 1, false, '2027-01-01 07:59:44.885+00', 'deploy', 'b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d job-1', 'a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409', NULL, 'Workload succeeded 1', '{"title":"Workload succeeded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:shop-deploy","initiator":"user:ann@example.com","starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]}],"workload":{"issuer":"https://token.actions.githubusercontent.com","claims":{"iss":"https://token.actions.githubusercontent.com","sub":"repo:shop/checkout:environment:production","repository_id":"123456","run_id":"4711","ref":"refs/heads/main","environment":"production","event_name":"push","actor":"ann"},"run":"b9b8a3ab1d855709a2960842480f124891c1183aff6d3ec4d940188f2a2e3a4d","hasVerifiedInitiator":true},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'f4c472369a512eb87dd7685e6e6757f06a3cbc11e775428ef29ea7deb2ad1886', 0, 0, 'approved', '2027-01-01 07:59:45.176+00', NULL, '2027-01-01 07:59:44.915+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:44.915Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"e26df83fc5d39fa0f0dc761116c18af1","bodyHash":"a944f7edc138d06ac5d63c8cec4974a17f778844cb9c77050ca5f3a823b46409"}],"recentCommands":[{"id":"70841f3d-d49a-47bb-bd9f-b7f5ab2c00da","at":"2027-01-01T07:59:44.885Z"},{"id":"8999bf9e-ec11-4af0-b726-271682a2f704","at":"2027-01-01T07:59:44.915Z"},{"id":"06f35744-29ff-434c-a532-04163192b36a","at":"2027-01-01T07:59:45.176Z"}],"createdAt":"2027-01-01T07:59:44.885Z","updatedAt":"2027-01-01T07:59:45.176Z","headHash":"f4c472369a512eb87dd7685e6e6757f06a3cbc11e775428ef29ea7deb2ad1886","deadline":"2035-12-30T07:59:44.885Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:44.915Z"},"erased":false,"result":{"outcome":"succeeded","exitCode":0,"message":null,"link":"https://ci.example.com/runs/4711","at":"2027-01-01T07:59:45.176Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', 'user:ann@example.com', 1, false, '2027-01-01 07:59:45.345+00', 'deploy', NULL, NULL, NULL, 'One of two has chosen an amount 1', '{"title":"One of two has chosen an amount 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'ef328ee82e22078a9703ff59b88b0d9529c47a5aa8b8e3d36f60d46253903fa1', 0, 0, 'pending', '2027-01-01 07:59:45.371+00', '2035-12-30 07:59:45.345+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"amount": 200},"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:45.371Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"beec7db3-51a8-4428-8f11-c7625284b06a","at":"2027-01-01T07:59:45.345Z"},{"id":"f6a139c8-4ad1-4555-860c-0563c72acb7b","at":"2027-01-01T07:59:45.371Z"}],"createdAt":"2027-01-01T07:59:45.345Z","updatedAt":"2027-01-01T07:59:45.371Z","headHash":"ef328ee82e22078a9703ff59b88b0d9529c47a5aa8b8e3d36f60d46253903fa1","deadline":"2035-12-30T07:59:45.345Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', 'user:reporter@example.com', 1, false, '2027-01-01 07:59:51.091+00', NULL, NULL, NULL, NULL, 'Manager was looked up 1', '{"title":"Manager was looked up 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'dd47945f2590981d648bc27c34df7b9b24632acd47d51a17a8d026fe6cc00b93', 0, 0, 'pending', '2027-01-01 07:59:51.091+00', '2035-12-30 07:59:51.091+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"requesterPerson":"01a2d043-127d-711d-b147-bc3cc3777dfe","votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1bb5ca18-2928-4fc4-9344-43bf8943dc14","at":"2027-01-01T07:59:51.091Z"}],"createdAt":"2027-01-01T07:59:51.091Z","updatedAt":"2027-01-01T07:59:51.091Z","headHash":"dd47945f2590981d648bc27c34df7b9b24632acd47d51a17a8d026fe6cc00b93","deadline":"2035-12-30T07:59:51.091Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', 'service:ci', 1, false, '2027-01-01 07:59:51.206+00', NULL, NULL, NULL, NULL, 'Fallbacks replace both lookups 1', '{"title":"Fallbacks replace both lookups 1","description":null,"context":{"suffix": "unknown"},"contextHash":"sha256:0ed5e7c89feba68cf800be8c2e3a6e27ea6acfb1b089a9871874d19cffc7ebc7","workflowId":null,"jobId":null,"tags":{},"requester":"service:ci","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":null}],"fallback":["user:carol@example.com"]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":null}],"fallback":["group:platform"]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'b894309714a04f46f8b0e708e96bbe9e7b889cde345f99e7666f371bc5258e86', 0, 0, 'pending', '2027-01-01 07:59:51.206+00', '2035-12-30 07:59:51.206+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ffb52e65-e926-49d5-aafc-a6ad49af999f","at":"2027-01-01T07:59:51.206Z"}],"createdAt":"2027-01-01T07:59:51.206Z","updatedAt":"2027-01-01T07:59:51.206Z","headHash":"b894309714a04f46f8b0e708e96bbe9e7b889cde345f99e7666f371bc5258e86","deadline":"2035-12-30T07:59:51.206Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', 'user:reporter@example.com', 1, false, '2027-01-01 07:59:51.331+00', NULL, NULL, NULL, NULL, 'One alternative is half met 1', '{"title":"One alternative is half met 1","description":null,"context":{"suffix": "form"},"contextHash":"sha256:299f1bafa3f6148e1435c6f4bc06cfe238e9f9ccaf4fd9aff24ed908efb1ef86","workflowId":null,"jobId":null,"tags":{},"requester":"user:reporter@example.com","policy":{"name":"routed","version":1},"stages":[{"name":"Manager","rules":[{"from":["user:local@example.com"],"min":1}]},{"name":"Review","rules":[{"from":["user:jürgen@example.com"],"min":1},{"from":["group:platform"],"min":2}],"anyOf":[[{"from":["user:jürgen@example.com"],"min":1}],[{"from":["group:platform"],"min":2}]]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"sources":[{"stage":0,"named":[],"lookups":[{"lookup":"manager","found":"user:local@example.com"}]},{"stage":1,"named":[],"lookups":[{"lookup":"group:plat{/suffix}","found":"group:platform"}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '579a75ca356202229b8a93e8a4262268305318fac0fc99efe72187330b30add0', 1, 0, 'pending', '2027-01-01 07:59:51.415+00', '2035-12-30 07:59:51.331+00', NULL, NULL, NULL, '{"version":4,"revision":3,"stage":1,"requesterPerson":"01a2d043-127d-711d-b147-bc3cc3777dfe","votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:local@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:51.394Z","person":"01a2d042-d654-75ee-a988-41589c347899","invitedBy":"user:oliver"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2027-01-01T07:59:51.415Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5f8f0ce3-8d8d-433a-8662-409d41bff00c","at":"2027-01-01T07:59:51.331Z"},{"id":"cd03162f-78db-4faf-9dc0-4d70b7fc6da3","at":"2027-01-01T07:59:51.394Z"},{"id":"144fea33-cf1b-471b-a27e-b60239f45794","at":"2027-01-01T07:59:51.415Z"}],"createdAt":"2027-01-01T07:59:51.331Z","updatedAt":"2027-01-01T07:59:51.415Z","headHash":"579a75ca356202229b8a93e8a4262268305318fac0fc99efe72187330b30add0","deadline":"2035-12-30T07:59:51.331Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:51.481+00', NULL, NULL, NULL, NULL, 'One approval counts twice 1', '{"title":"One approval counts twice 1","description":null,"context":{"area": "keys"},"contextHash":"sha256:df4092497cd384064d662606b121b8c45342b1f6811754cf0fc3a4d1322e9eef","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["user:bob@example.com","user:carol@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":true,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"keys","held":true}]},"applies":true}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '65575a10362469c22a6ff5229927f57659ac87d4560aa66f799fe0c4620c87dc', 0, 0, 'approved', '2027-01-01 07:59:51.536+00', NULL, '2027-01-01 07:59:51.536+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:51.536Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4224aa14-c046-4633-9cae-3de9c105e168","at":"2027-01-01T07:59:51.481Z"},{"id":"315f59c4-7ce8-48e5-8b6e-8be7333ba962","at":"2027-01-01T07:59:51.536Z"}],"createdAt":"2027-01-01T07:59:51.481Z","updatedAt":"2027-01-01T07:59:51.536Z","headHash":"65575a10362469c22a6ff5229927f57659ac87d4560aa66f799fe0c4620c87dc","deadline":"2035-12-30T07:59:51.481Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:51.536Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:51.553+00', NULL, NULL, NULL, NULL, 'Conditional rule does not apply 1', '{"title":"Conditional rule does not apply 1","description":null,"context":{"area": "docs"},"contextHash":"sha256:6b2685bfce705b94f30c3cdc7f9be480e42562755a055649b996b7cc44aa82d9","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"shared","version":1},"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":1}],"shareVotes":true}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"routing":{"stages":[],"autoReject":[],"rules":[{"stage":0,"from":["user:bob@example.com","user:carol@example.com"],"when":{"path":"/area","op":"eq","value":"keys"},"result":{"held":false,"findings":[{"path":"/area","op":"eq","value":"keys","actual":"docs","held":false}]},"applies":false}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'dd48c8e5e5502bf5baf7058222983460526be0827c784e22d99306ea60692b32', 0, 0, 'pending', '2027-01-01 07:59:51.553+00', '2035-12-30 07:59:51.553+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f499c39c-db8e-4a6e-ae8e-650f3407dee6","at":"2027-01-01T07:59:51.553Z"}],"createdAt":"2027-01-01T07:59:51.553Z","updatedAt":"2027-01-01T07:59:51.553Z","headHash":"dd48c8e5e5502bf5baf7058222983460526be0827c784e22d99306ea60692b32","deadline":"2035-12-30T07:59:51.553Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-271c-7781-988f-2614b46b30bb', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:51.58+00', NULL, NULL, NULL, NULL, 'Command is allowed 1', '{"title":"Command is allowed 1","description":null,"context":{"command": "git status -s"},"contextHash":"sha256:b86aca14032cce25d62e8830634d5f1bf95be1fd57f521c19635a0d8a01f2a40","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status -s","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'faf783e63507b2c8a88269fba695264a6b69575a4072827fc2b19651c4fd972d', 0, 0, 'approved', '2027-01-01 07:59:51.58+00', NULL, '2027-01-01 07:59:51.58+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7c430fa3-8797-4f7b-b801-f30b49b04a63","at":"2027-01-01T07:59:51.580Z"}],"createdAt":"2027-01-01T07:59:51.580Z","updatedAt":"2027-01-01T07:59:51.580Z","headHash":"faf783e63507b2c8a88269fba695264a6b69575a4072827fc2b19651c4fd972d","deadline":"2035-12-30T07:59:51.580Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2027-01-01T07:59:51.580Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2731-7d20-b2df-77e39a929d3f', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:51.601+00', NULL, NULL, NULL, NULL, 'Command is not allowed 1', '{"title":"Command is not allowed 1","description":null,"context":{"command": "git status; make deploy"},"contextHash":"sha256:bf127c950b295ef79973e100af221933fc22b5ec17c647c34c16a27043e8ccab","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":false,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"git status; make deploy","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '7d1cfb958be0260837608afe67f2e84cf6e221561da9cb314d468e7334418689', 0, 0, 'pending', '2027-01-01 07:59:51.601+00', '2035-12-30 07:59:51.601+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"088e2420-f0d7-4bf5-a4a7-2547f85ac124","at":"2027-01-01T07:59:51.601Z"}],"createdAt":"2027-01-01T07:59:51.601Z","updatedAt":"2027-01-01T07:59:51.601Z","headHash":"7d1cfb958be0260837608afe67f2e84cf6e221561da9cb314d468e7334418689","deadline":"2035-12-30T07:59:51.601Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2741-72b4-8b52-a9d9658ab2ea', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:51.618+00', NULL, NULL, NULL, NULL, 'Command is rejected by a POSIX pattern 1', '{"title":"Command is rejected by a POSIX pattern 1","description":null,"context":{"command": "sudo make deploy"},"contextHash":"sha256:9c2d2111f73e0d5e218e118a4b498eff95253dd59708576592654338ec628272","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"commands","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"routing":{"stages":[],"autoReject":[{"held":true,"findings":[{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]","actual":"sudo make deploy","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '02e9af360d1d71b95b5488a0b224bd60816362ef2537b4610bab8b3063469351', 0, 0, 'rejected', '2027-01-01 07:59:51.618+00', NULL, '2027-01-01 07:59:51.618+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"a9bc894d-8827-48f2-b3ac-4d2f4f14307d","at":"2027-01-01T07:59:51.618Z"}],"createdAt":"2027-01-01T07:59:51.618Z","updatedAt":"2027-01-01T07:59:51.618Z","headHash":"02e9af360d1d71b95b5488a0b224bd60816362ef2537b4610bab8b3063469351","deadline":"2035-12-30T07:59:51.618Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never as root.","inputs":null,"at":"2027-01-01T07:59:51.618Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-275a-7fab-ac97-7afcd5636054', 'user:ann@example.com', 1, false, '2027-01-01 07:59:51.646+00', 'deploy', NULL, NULL, NULL, 'Overridden with inputs 1', '{"title":"Overridden with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"amount","label":null,"type":"number","pattern":null,"choices":null,"required":false,"default":"5000"}],"fixesInputs":true,"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'c44d0d7e17dc43e433071139d5f248020220b167479ff5821d7f774232b1cdb3', 0, 0, 'approved', '2027-01-01 07:59:51.685+00', NULL, '2027-01-01 07:59:51.685+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3b59fdff-662e-416f-83aa-66df981729f0","at":"2027-01-01T07:59:51.646Z"},{"id":"28c4e629-049c-4257-a91b-cf4cbc2bd9eb","at":"2027-01-01T07:59:51.685Z"}],"createdAt":"2027-01-01T07:59:51.646Z","updatedAt":"2027-01-01T07:59:51.685Z","headHash":"c44d0d7e17dc43e433071139d5f248020220b167479ff5821d7f774232b1cdb3","deadline":"2035-12-30T07:59:51.646Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 9","inputs":{"amount":300},"at":"2027-01-01T07:59:51.685Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', 'user:ann@example.com', 1, false, '2027-01-01 07:59:51.753+00', 'deploy', NULL, NULL, NULL, 'Collected and revoked 1', '{"title":"Collected and revoked 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '0d431e720c55d742ad8a408c669f711ec23e0c9230a4f488025df6f3ee7e9085', 0, 0, 'approved', '2027-01-01 07:59:51.863+00', NULL, '2027-01-01 07:59:51.799+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:51.799Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c96621f9-26c9-48d2-989a-e6c21416ae8a","at":"2027-01-01T07:59:51.753Z"},{"id":"9fae20fa-ff05-4a1e-adad-37715e5502ee","at":"2027-01-01T07:59:51.799Z"},{"id":"7691b26e-4c09-42d5-a9ae-5525376bbad5","at":"2027-01-01T07:59:51.863Z"}],"createdAt":"2027-01-01T07:59:51.753Z","updatedAt":"2027-01-01T07:59:51.863Z","headHash":"0d431e720c55d742ad8a408c669f711ec23e0c9230a4f488025df6f3ee7e9085","deadline":"2035-12-30T07:59:51.753Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:51.799Z"},"erased":false,"revocation":{"by":"user:bob@example.com","reason":"Too late","at":"2027-01-01T07:59:51.863Z"}}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-285c-73e0-b16d-011608abafff', 'user:ann@example.com', 1, false, '2027-01-01 07:59:51.9+00', 'deploy', NULL, NULL, NULL, 'Collected 1', '{"title":"Collected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f47e0640e2b1fc726915a837dee6db5d0005c16783459b7dcb64cba4dc78dcd5', 0, 0, 'approved', '2027-01-01 07:59:51.929+00', NULL, '2027-01-01 07:59:51.929+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:51.929Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"447463fb-5ea2-40b1-ac2b-c913a70f1a81","at":"2027-01-01T07:59:51.900Z"},{"id":"ea999509-78c7-4c65-8c34-6f33e76cf189","at":"2027-01-01T07:59:51.929Z"}],"createdAt":"2027-01-01T07:59:51.900Z","updatedAt":"2027-01-01T07:59:51.929Z","headHash":"f47e0640e2b1fc726915a837dee6db5d0005c16783459b7dcb64cba4dc78dcd5","deadline":"2035-12-30T07:59:51.900Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:51.929Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', 'user:ann@example.com', 1, false, '2027-01-01 07:59:52.009+00', 'deploy', NULL, NULL, NULL, 'Lists a person who is erased 1', '{"title":"Lists a person who is erased 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:(erased 9df5e44b)"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'b75b63ff7b4fd7e364876f2e338806062ece849f6160e4aa900476ba01782e86', 0, 0, 'approved', '2027-01-01 07:59:52.992+00', NULL, '2027-01-01 07:59:52.039+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:52.039Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dbcc8cc6-c28c-41b7-8fa6-e8564cf80500","at":"2027-01-01T07:59:52.009Z"},{"id":"101ae9b2-a091-4dbb-adba-d961802df2a4","at":"2027-01-01T07:59:52.039Z"},{"id":"06fe2bde-ea87-4602-8531-3e5cea82eec6","at":"2027-01-01T07:59:52.992Z"}],"createdAt":"2027-01-01T07:59:52.009Z","updatedAt":"2027-01-01T07:59:52.992Z","headHash":"b75b63ff7b4fd7e364876f2e338806062ece849f6160e4aa900476ba01782e86","deadline":"2035-12-30T07:59:52.009Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:52.039Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', 'user:(erased)', 1, false, '2027-01-01 07:59:52.095+00', NULL, NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:(erased)","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, 'eb49da5574bd620d95c87061d54ade32b5fee0e2fdc29273d5369ea2425aeac1', 0, 0, 'approved', '2027-01-01 07:59:53.175+00', NULL, '2027-01-01 07:59:52.126+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:52.126Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"02765617-9388-4173-9272-f2af1822dfb6","at":"2027-01-01T07:59:52.095Z"},{"id":"48a72247-bb73-400d-8460-008b27cc5bd1","at":"2027-01-01T07:59:52.126Z"},{"id":"bb930149-6f2f-4910-bc39-d15c244569f4","at":"2027-01-01T07:59:53.175Z"}],"createdAt":"2027-01-01T07:59:52.095Z","updatedAt":"2027-01-01T07:59:53.175Z","headHash":"eb49da5574bd620d95c87061d54ade32b5fee0e2fdc29273d5369ea2425aeac1","deadline":"2035-12-30T07:59:52.095Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:52.126Z"},"erased":true}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', 'user:held@example.com', 1, false, '2027-01-01 07:59:52.178+00', 'deploy', NULL, NULL, NULL, 'Erasure waits for a legal hold 1', '{"title":"Erasure waits for a legal hold 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:held@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f6ac7843f5975661abb0cddc79b1abb9a2ad1117f1a1df7714956509dd2edd31', 0, 0, 'approved', '2027-01-01 07:59:52.201+00', NULL, '2027-01-01 07:59:52.201+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:52.201Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"36641d2d-3861-4f81-a5dc-9f77bbc65a23","at":"2027-01-01T07:59:52.178Z"},{"id":"05be33d9-9400-4af2-8c9e-25d8f23c6136","at":"2027-01-01T07:59:52.201Z"}],"createdAt":"2027-01-01T07:59:52.178Z","updatedAt":"2027-01-01T07:59:52.201Z","headHash":"f6ac7843f5975661abb0cddc79b1abb9a2ad1117f1a1df7714956509dd2edd31","deadline":"2035-12-30T07:59:52.178Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:52.201Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-29a1-7d91-99e0-a2e4b38e9a28', 'user:ann@example.com', 1, false, '2027-01-01 07:59:52.226+00', 'deploy', NULL, NULL, NULL, 'Timeout approves one stage 1', '{"title":"Timeout approves one stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '371aba04ea977aa02ceda4c873de808861446beae85bf065631f0d42ace01ea1', 0, 0, 'pending', '2027-01-01 07:59:52.226+00', '2027-01-02 07:59:52.226+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f25c83e7-3233-4564-bd8a-6b8717e98752","at":"2027-01-01T07:59:52.226Z"}],"createdAt":"2027-01-01T07:59:52.226Z","updatedAt":"2027-01-01T07:59:52.226Z","headHash":"371aba04ea977aa02ceda4c873de808861446beae85bf065631f0d42ace01ea1","deadline":"2027-01-02T07:59:52.226Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', 'user:ann@example.com', 1, false, '2027-01-01 07:59:52.251+00', 'deploy', NULL, NULL, NULL, 'Timeout approves in the first stage 1', '{"title":"Timeout approves in the first stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '98abbc891c0b225e009981db1bcbbb9168ece6097640bf91ae4c8005f171124b', 0, 0, 'pending', '2027-01-01 07:59:52.251+00', '2027-01-02 07:59:52.251+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"073c75b7-05bc-48bb-8f01-401fb5438b71","at":"2027-01-01T07:59:52.251Z"}],"createdAt":"2027-01-01T07:59:52.251Z","updatedAt":"2027-01-01T07:59:52.251Z","headHash":"98abbc891c0b225e009981db1bcbbb9168ece6097640bf91ae4c8005f171124b","deadline":"2027-01-02T07:59:52.251Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:55.469+00', NULL, NULL, NULL, NULL, 'Ready 1', '{"title":"Ready 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '3259413aece9475db46d6ec4d45d7870df4e0304af5b3d563bed44189c3d0d7b', 0, 0, 'pending', '2027-01-01 07:59:55.609+00', NULL, NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:55.517Z","person":"01a2d043-3313-766c-b721-cfda67d24bbc"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"freeze","reason":"Incident","until":null,"ready":true},"freeze":"01a2d043-3695-76c0-ae3a-23f04167ffa3"},"readyAt":"2027-01-01T07:59:55.517Z","remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2fceead0-32dd-4cea-bbea-cdd683f87147","at":"2027-01-01T07:59:55.469Z"},{"id":"bdf179f2-44a3-488a-822a-a9cf62e9ddcb","at":"2027-01-01T07:59:55.517Z"}],"createdAt":"2027-01-01T07:59:55.469Z","updatedAt":"2027-01-01T07:59:55.609Z","headHash":"3259413aece9475db46d6ec4d45d7870df4e0304af5b3d563bed44189c3d0d7b","deadline":null,"decision":null,"erased":false}', NULL, '2027-01-01 07:59:55.517+00', 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', 'user:ann@example.com', 1, false, '2027-01-01 07:59:52.29+00', 'deploy', NULL, NULL, NULL, 'Timeout approves in the last stage 1', '{"title":"Timeout approves in the last stage 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":86400000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '268318dfad1da712d20aeb978a9a83fe409365173c3b95415dfcb97ac605b7a8', 1, 0, 'pending', '2027-01-01 07:59:52.327+00', '2027-01-02 07:59:52.327+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:52.327Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ee7d9c6b-948d-49af-b54d-fefc42f7d445","at":"2027-01-01T07:59:52.290Z"},{"id":"16a43078-6513-4429-b5d2-593a1d33e8b6","at":"2027-01-01T07:59:52.327Z"}],"createdAt":"2027-01-01T07:59:52.290Z","updatedAt":"2027-01-01T07:59:52.327Z","headHash":"268318dfad1da712d20aeb978a9a83fe409365173c3b95415dfcb97ac605b7a8","deadline":"2027-01-02T07:59:52.327Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:52.378+00', NULL, NULL, NULL, NULL, 'Each stage has its time, and the first is open 1', '{"title":"Each stage has its time, and the first is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '9766cb8ec2bd384793c3c6e9c7450d999194b4f10a18f2d903332b7b06e1b1df', 0, 0, 'pending', '2027-01-01 07:59:52.378+00', '2027-01-02 07:59:52.378+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7917d39e-3dd6-40ae-b719-db6c7681227e","at":"2027-01-01T07:59:52.378Z"}],"createdAt":"2027-01-01T07:59:52.378Z","updatedAt":"2027-01-01T07:59:52.378Z","headHash":"9766cb8ec2bd384793c3c6e9c7450d999194b4f10a18f2d903332b7b06e1b1df","deadline":"2027-01-02T07:59:52.378Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:52.397+00', NULL, NULL, NULL, NULL, 'Each stage has its time, and the last is open 1', '{"title":"Each stage has its time, and the last is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"timed","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":172800000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '8134dcb8d86812db7cf649f95c14236c7eb97b9c29198f3f15fe4b4a1d0d82e9', 1, 0, 'pending', '2027-01-01 07:59:52.41+00', '2027-01-03 07:59:52.41+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:carol@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:52.410Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1a97630d-d820-48ff-a748-b6eb2706a96e","at":"2027-01-01T07:59:52.397Z"},{"id":"ad3bb88c-ca2c-4a95-9069-d45182c339ce","at":"2027-01-01T07:59:52.410Z"}],"createdAt":"2027-01-01T07:59:52.397Z","updatedAt":"2027-01-01T07:59:52.410Z","headHash":"8134dcb8d86812db7cf649f95c14236c7eb97b9c29198f3f15fe4b4a1d0d82e9","deadline":"2027-01-03T07:59:52.410Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:55.159+00', NULL, NULL, NULL, NULL, 'Released, and frozen again before its use 1', '{"title":"Released, and frozen again before its use 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'e238660fadd76c0879c27d27c38cd4fdd65635ed76472d74b8ed891d9a09d9e8', 0, 0, 'approved', '2027-01-01 07:59:55.386+00', NULL, '2027-01-01 07:59:55.386+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:55.228Z","person":"01a2d043-3313-766c-b721-cfda67d24bbc"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"readyAt":"2027-01-01T07:59:55.228Z","remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dd1f35ae-5215-4e01-9852-a576fe973f78","at":"2027-01-01T07:59:55.159Z"},{"id":"d93803d1-de0c-40ce-9c3b-1088aad87a54","at":"2027-01-01T07:59:55.228Z"}],"createdAt":"2027-01-01T07:59:55.159Z","updatedAt":"2027-01-01T07:59:55.386Z","headHash":"e238660fadd76c0879c27d27c38cd4fdd65635ed76472d74b8ed891d9a09d9e8","deadline":null,"decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:55.386Z"},"erased":false}', NULL, '2027-01-01 07:59:55.228+00', 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3770-7432-88fe-80098f550a84', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:55.76+00', NULL, NULL, NULL, NULL, 'Reopened 1', '{"title":"Reopened 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 5, 'ad0ae3fbca71f77d1376b993fd2928f81860578b1bda00bf572779fdc4c1c7c1', 0, 0, 'pending', '2027-01-01 07:59:55.855+00', '2035-12-30 07:59:55.855+00', NULL, NULL, NULL, '{"version":5,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"pausedMs":46,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"cf881685-1cc8-47b6-8ece-1fa6ef5becdc","at":"2027-01-01T07:59:55.760Z"},{"id":"8561e9d4-dfd2-400a-9f8a-0addcd6ebdb6","at":"2027-01-01T07:59:55.809Z"},{"id":"2aebd282-735f-4036-a00b-26b6289a0aed","at":"2027-01-01T07:59:55.855Z"}],"createdAt":"2027-01-01T07:59:55.760Z","updatedAt":"2027-01-01T07:59:55.855Z","headHash":"ad0ae3fbca71f77d1376b993fd2928f81860578b1bda00bf572779fdc4c1c7c1","deadline":"2035-12-30T07:59:55.855Z","decision":null,"erased":false}', NULL, NULL, 46);
INSERT INTO public.approval_requests VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:55.893+00', NULL, NULL, NULL, NULL, 'Exempt 1', '{"title":"Exempt 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'a5f990ed40d19dd39651b6686a22a7b279bb79a2cf6360aa223f3a2d4e2ebb2b', 0, 0, 'pending', '2027-01-01 07:59:55.98+00', '2035-12-30 07:59:55.893+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"exemptions":[{"by":"user:oliver","reason":"Hotfix","freezes":["01a2d043-3695-76c0-ae3a-23f04167ffa3"],"at":"2027-01-01T07:59:55.980Z"}],"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8fca7a1f-dd67-421a-85e2-c6a34b880fef","at":"2027-01-01T07:59:55.893Z"},{"id":"407004c2-84a3-461c-8c06-9b138533f7e7","at":"2027-01-01T07:59:55.980Z"}],"createdAt":"2027-01-01T07:59:55.893Z","updatedAt":"2027-01-01T07:59:55.980Z","headHash":"a5f990ed40d19dd39651b6686a22a7b279bb79a2cf6360aa223f3a2d4e2ebb2b","deadline":"2035-12-30T07:59:55.893Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3885-74d8-9ac9-b026ba5bd060', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:56.037+00', NULL, NULL, NULL, NULL, 'Overridden during a freeze 1', '{"title":"Overridden during a freeze 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"frozen-1","version":1},"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '72123dccb4a562d965692a8d3fc57767bbbd5cb8c93a714700cf1ddd140a48ce', 0, 0, 'approved', '2027-01-01 07:59:56.082+00', NULL, '2027-01-01 07:59:56.082+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"be8a1e1e-38bd-494f-a964-0e97ed073d28","at":"2027-01-01T07:59:56.037Z"},{"id":"0f5ca15d-50dd-4707-ac65-6396f4ef9a0b","at":"2027-01-01T07:59:56.082Z"}],"createdAt":"2027-01-01T07:59:56.037Z","updatedAt":"2027-01-01T07:59:56.082Z","headHash":"72123dccb4a562d965692a8d3fc57767bbbd5cb8c93a714700cf1ddd140a48ce","deadline":"2035-12-30T07:59:56.037Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 10","inputs":null,"at":"2027-01-01T07:59:56.082Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', 'user:ann@example.com', 1, false, '2027-01-01 07:59:56.162+00', 'deploy', NULL, NULL, NULL, 'Ready before its start time 1', '{"title":"Ready before its start time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"notBefore":"2027-01-03T07:59:56.000Z","timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '80a2cd7f390b09a8dfe7d65830bc5aa4f149b029ee56c4a8923342a82973167b', 0, 0, 'pending', '2027-01-01 07:59:56.194+00', NULL, NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2027-01-01T07:59:56.194Z","person":"01a2d043-3313-766c-b721-cfda67d24bbc"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"ready":{"grounds":{"cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":null,"allowance":null},"hold":{"kind":"start-time","reason":null,"until":"2027-01-03T07:59:56.000Z","ready":true},"freeze":null},"readyAt":"2027-01-01T07:59:56.194Z","remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"bd60aa69-8420-4136-a6ed-19bf52aa70ba","at":"2027-01-01T07:59:56.162Z"},{"id":"5af2747e-9c46-4017-b74e-b4dd2d0eb7c5","at":"2027-01-01T07:59:56.194Z"}],"createdAt":"2027-01-01T07:59:56.162Z","updatedAt":"2027-01-01T07:59:56.194Z","headHash":"80a2cd7f390b09a8dfe7d65830bc5aa4f149b029ee56c4a8923342a82973167b","deadline":null,"decision":null,"erased":false}', NULL, '2027-01-01 07:59:56.194+00', 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', 'service:ci', 1, false, '2027-01-01 07:59:56.288+00', 'deploy', NULL, NULL, NULL, 'Started by two people 1', '{"title":"Started by two people 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","initiator":"user:ann@example.com","alsoStartedBy":["user:bob-on-github"],"starterMatches":[{"name":"user:ann@example.com","people":["user:ann@example.com"]},{"name":"user:bob-on-github","people":["user:bob@example.com"],"isLogin":true}],"starterNames":["user:bob-on-github","user:bob@example.com"],"stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '2c4277713ff11a50e444063697eb466b732f9c207c5c6d448bba9acc39e9303d', 0, 0, 'pending', '2027-01-01 07:59:56.288+00', '2035-12-30 07:59:56.288+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5e6ead09-7cb1-474e-acda-7badeba9233a","at":"2027-01-01T07:59:56.288Z"}],"createdAt":"2027-01-01T07:59:56.288Z","updatedAt":"2027-01-01T07:59:56.288Z","headHash":"2c4277713ff11a50e444063697eb466b732f9c207c5c6d448bba9acc39e9303d","deadline":"2035-12-30T07:59:56.288Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-39df-7bc5-84b3-3e5de1970ccc', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:56.383+00', NULL, NULL, NULL, NULL, 'Expense 1', '{"title":"Expense 1","description":null,"context":{"cost": 1249.5, "due": "2027-03-05", "offer": "https://shop.example.com/offers/7"},"contextHash":"sha256:dfba7c330046600898d0d96a82e16033bf17380bd25959201f527a44c8604b97","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","facts":{"at":"2027-01-01T07:59:56.345Z","initiator":{"name":"user:jürgen@example.com","groups":[],"checkedGroups":["group:platform"]},"timeZone":"Europe/Berlin","utcOffsetMinutes":60},"policy":{"name":"expense","version":1},"form":[{"path":"/cost","kind":"money","currency":"EUR"},{"path":"/due","kind":"date"},{"path":"/offer","kind":"link"}],"stages":[{"name":null,"rules":[{"from":["group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"fact":"/time/hour","op":"ge","value":9},{"fact":"/initiator/groups","op":"contains","value":"group:platform"},{"path":"/due","op":"lt","value":"2027-06-01"}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'ca86510b45b4e452847b477b9e594c457e0e97defe392289ab026f62a047591a', 0, 0, 'pending', '2027-01-01 07:59:56.383+00', '2035-12-30 07:59:56.383+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7869f1ca-2907-4bc9-bdf3-ffcd959264e5","at":"2027-01-01T07:59:56.383Z"}],"createdAt":"2027-01-01T07:59:56.383Z","updatedAt":"2027-01-01T07:59:56.383Z","headHash":"ca86510b45b4e452847b477b9e594c457e0e97defe392289ab026f62a047591a","deadline":"2035-12-30T07:59:56.383Z","decision":null,"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:56.421+00', NULL, NULL, NULL, NULL, 'Approved with a passkey 1', '{"title":"Approved with a passkey 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"sensitive","version":1},"stages":[{"name":null,"rules":[{"from":["user:passkey@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"maxSignInAgeMs":600000,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '7bf49af857e76376ccb7925bfcaee78f4d109f800da9d3cd792cc7c03b8a98bf', 0, 0, 'approved', '2027-01-01 07:59:56.441+00', NULL, '2027-01-01 07:59:56.441+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:passkey@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:passkey@example.com"],"says":[],"channel":"web","at":"2027-01-01T07:59:56.441Z","person":"01a2d043-2ed6-77d6-8c3f-0dabfc159139","invitedBy":"user:oliver","signIn":{"method":"passkey","at":"2027-01-01T07:59:54.479Z"}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"db5f850a-3a39-4739-8532-298f3b6ad09b","at":"2027-01-01T07:59:56.421Z"},{"id":"cd7a4ee2-7471-42ad-a0d6-c90ea3a882d9","at":"2027-01-01T07:59:56.441Z"}],"createdAt":"2027-01-01T07:59:56.421Z","updatedAt":"2027-01-01T07:59:56.441Z","headHash":"7bf49af857e76376ccb7925bfcaee78f4d109f800da9d3cd792cc7c03b8a98bf","deadline":"2035-12-30T07:59:56.421Z","decision":{"outcome":"approved","cause":"votes","by":["user:passkey@example.com"],"reason":null,"inputs":null,"at":"2027-01-01T07:59:56.441Z"},"erased":false}', NULL, NULL, 0);
INSERT INTO public.approval_requests VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', 'user:jürgen@example.com', 1, false, '2027-01-01 07:59:56.463+00', NULL, NULL, NULL, NULL, 'First stage passed by silence 1', '{"title":"First stage passed by silence 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:jürgen@example.com","policy":{"name":"silent","version":1},"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":1}],"timeoutMs":2000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1}],"timeoutMs":86400000}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'a0866b33bd1fbc7b0211488813b5730b9d87c044c1b9a90b954cde78019fb0fd', 1, 0, 'pending', '2027-01-01 07:59:58.539+00', '2027-01-02 07:59:58.539+00', NULL, NULL, NULL, '{"version":2,"revision":2,"stage":1,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"silentStages":{"stages":[0],"lastAt":"2027-01-01T07:59:58.539Z","places":[{"count":1,"people":["1e8ee0b4085fc65d"]}]},"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5c7f7d3a-06bd-4402-a480-8199bcb7b908","at":"2027-01-01T07:59:56.463Z"}],"createdAt":"2027-01-01T07:59:56.463Z","updatedAt":"2027-01-01T07:59:58.539Z","headHash":"a0866b33bd1fbc7b0211488813b5730b9d87c044c1b9a90b954cde78019fb0fd","deadline":"2027-01-02T07:59:58.539Z","decision":null,"erased":false}', NULL, NULL, 0);


--
-- Data for Name: approval_search; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search VALUES ('01a2d042-f69c-7ca5-8aa1-eae78cb074cc', '''1'' ''10'' ''a'' ''ann@example.com'' ''deploy'' ''grosse:10'' ''job-1'' ''markdown*'' ''payments'' ''quoted"'' ''some'' ''team:payments'' ''waits'' ''μm'' ''日本'' ''本''');
INSERT INTO public.approval_search VALUES ('01a2d042-f74d-71e6-bed1-a760b00c92ed', '''1'' ''ci'' ''deploy'' ''ever'' ''for'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2d042-f772-7426-84f2-901d3b2466ff', '''1'' ''ann@example.com'' ''anybody'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', '''1'' ''ann@example.com'' ''anybody'' ''approved'' ''deploy'' ''has''');
INSERT INTO public.approval_search VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', '''1'' ''approved'' ''deploy'' ''inputs'' ''jurgen@example.com'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', '''1'' ''ann@example.com'' ''deploy'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', '''1'' ''ann@example.com'' ''deploy'' ''of'' ''one'' ''rejections'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', '''1'' ''ann@example.com'' ''back'' ''deploy'' ''taken'' ''vote''');
INSERT INTO public.approval_search VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', '''1'' ''again'' ''ann@example.com'' ''deploy'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', '''1'' ''ann@example.com'' ''delegated'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', '''1'' ''ann@example.com'' ''delegate'' ''deploy'' ''has'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', '''1'' ''ann@example.com'' ''delegation'' ''deploy'' ''ended''');
INSERT INTO public.approval_search VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', '''1'' ''ann@example.com'' ''delegated'' ''deploy'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', '''1'' ''ann@example.com'' ''deploy'' ''discussed''');
INSERT INTO public.approval_search VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', '''1'' ''deploy'' ''is'' ''jurgen@example.com'' ''open'' ''second'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', '''1'' ''approved'' ''both'' ''deploy'' ''jurgen@example.com'' ''stages''');
INSERT INTO public.approval_search VALUES ('01a2d042-fee1-7237-b45a-09074a581232', '''1'' ''ann@example.com'' ''deploy'' ''out'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2d042-fefc-74ce-9589-5879c545f4c2', '''1'' ''ann@example.com'' ''approved'' ''by'' ''deploy'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2d042-ff1b-7709-86e2-6a8b30141c27', '''1'' ''ann@example.com'' ''deploy'' ''escalated,'' ''out'' ''reminded,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2d042-ff53-7157-b600-849148081aaa', '''1'' ''ann@example.com'' ''by'' ''deploy'' ''escalated'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', '''1'' ''and'' ''ann@example.com'' ''deploy'' ''of'' ''out'' ''reach'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', '''1'' ''ann@example.com'' ''because'' ''deploy'' ''escalated'' ''of'' ''out'' ''reach''');
INSERT INTO public.approval_search VALUES ('01a2d042-ffe4-7f63-bfa5-2bd6491786d7', '''1'' ''ann@example.com'' ''deploy'' ''withdrawn''');
INSERT INTO public.approval_search VALUES ('01a2d043-003c-7ec5-b92d-dbb810b14443', '''1'' ''an'' ''by'' ''ci'' ''deploy'' ''operator'' ''stopped''');
INSERT INTO public.approval_search VALUES ('01a2d043-0063-7ee3-9821-9fe30efcd230', '''1'' ''ann@example.com'' ''deploy'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2d043-010d-7eb8-b7dc-7bbcdf2f69da', '''1'' ''ann@example.com'' ''deploy'' ''no'' ''overridden,''');
INSERT INTO public.approval_search VALUES ('01a2d043-01d1-71fc-806a-a91aee9de9d8', '''1'' ''ann@example.com'' ''approved'' ''by'' ''condition'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2d043-027b-7d16-8463-717116b07726', '''1'' ''ann@example.com'' ''condition'' ''deploy'' ''does'' ''hold'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', '''1'' ''ann@example.com'' ''deploy'' ''own'' ''request''');
INSERT INTO public.approval_search VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', '''1'' ''ann@example.com'' ''deploy'' ''reminded'' ''somebody'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', '''1'' ''ann@example.com'' ''away'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', '''1'' ''deploy'' ''jurgen@example.com'' ''long'' ''words''');
INSERT INTO public.approval_search VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''program'' ''told''');
INSERT INTO public.approval_search VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', '''1'' ''ann@example.com'' ''deploy'' ''gone'' ''is'' ''program''');
INSERT INTO public.approval_search VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', '''1'' ''ann@example.com'' ''deploy'' ''has'' ''no'' ''program'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', '''1'' ''ann@example.com'' ''deploy'' ''repeated''');
INSERT INTO public.approval_search VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', '''1'' ''active'' ''agent'' ''allowance'' ''files'' ''is''');
INSERT INTO public.approval_search VALUES ('01a2d043-08d9-77e5-9b7e-9435be53eca2', '''1'' ''agent'' ''covered'' ''files''');
INSERT INTO public.approval_search VALUES ('01a2d043-09a3-77fc-bf90-bb38abc2064c', '''1'' ''agent'' ''and'' ''covered'' ''files'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', '''1'' ''a'' ''agent'' ''allowance'' ''by'' ''ended'' ''files'' ''revocation''');
INSERT INTO public.approval_search VALUES ('01a2d043-0b00-7cc7-adb4-7463f721ff46', '''1'' ''a'' ''agent'' ''by'' ''files'' ''rejected'' ''rule''');
INSERT INTO public.approval_search VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', '''1'' ''agent'' ''conditional'' ''files'' ''needs'' ''stage'' ''the''');
INSERT INTO public.approval_search VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', '''1'' ''ann@example.com'' ''deploy'' ''expired''');
INSERT INTO public.approval_search VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', '''1'' ''a'' ''account'' ''ann@example.com'' ''approved'' ''deploy'' ''local'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''waits'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', '''1'' ''ann@example.com'' ''deploy'' ''shop-deploy'' ''succeeded'' ''workload''');
INSERT INTO public.approval_search VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', '''1'' ''ci'' ''deploy'' ''failed''');
INSERT INTO public.approval_search VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', '''1'' ''amount'' ''an'' ''ann@example.com'' ''chosen'' ''deploy'' ''has'' ''of'' ''one'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', '''1'' ''looked'' ''manager'' ''reporter@example.com'' ''routed'' ''up'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', '''1'' ''both'' ''ci'' ''fallbacks'' ''lookups'' ''replace'' ''routed''');
INSERT INTO public.approval_search VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', '''1'' ''alternative'' ''half'' ''is'' ''met'' ''one'' ''reporter@example.com'' ''routed''');
INSERT INTO public.approval_search VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', '''1'' ''approval'' ''counts'' ''jurgen@example.com'' ''one'' ''shared'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', '''1'' ''apply'' ''conditional'' ''does'' ''jurgen@example.com'' ''not'' ''rule'' ''shared''');
INSERT INTO public.approval_search VALUES ('01a2d043-271c-7781-988f-2614b46b30bb', '''1'' ''allowed'' ''command'' ''commands'' ''is'' ''jurgen@example.com''');
INSERT INTO public.approval_search VALUES ('01a2d043-2731-7d20-b2df-77e39a929d3f', '''1'' ''allowed'' ''command'' ''commands'' ''is'' ''jurgen@example.com'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2d043-2741-72b4-8b52-a9d9658ab2ea', '''1'' ''a'' ''by'' ''command'' ''commands'' ''is'' ''jurgen@example.com'' ''pattern'' ''posix'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2d043-275a-7fab-ac97-7afcd5636054', '''1'' ''ann@example.com'' ''deploy'' ''inputs'' ''overridden'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', '''1'' ''and'' ''ann@example.com'' ''collected'' ''deploy'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2d043-285c-73e0-b16d-011608abafff', '''1'' ''ann@example.com'' ''collected'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''erased'' ''is'' ''lists'' ''person'' ''who''');
INSERT INTO public.approval_search VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', '''1'' ''a'' ''deploy'' ''erasure'' ''for'' ''held@example.com'' ''hold'' ''legal'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2d043-29a1-7d91-99e0-a2e4b38e9a28', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''one'' ''stage'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''first'' ''in'' ''stage'' ''the'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', '''1'' ''ann@example.com'' ''approves'' ''deploy'' ''in'' ''last'' ''stage'' ''the'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', '''1'' ''and'' ''each'' ''first'' ''has'' ''is'' ''its'' ''jurgen@example.com'' ''open'' ''stage'' ''the'' ''time,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', '''1'' ''and'' ''each'' ''has'' ''is'' ''its'' ''jurgen@example.com'' ''last'' ''open'' ''stage'' ''the'' ''time,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', '''1'' ''again'' ''and'' ''before'' ''frozen'' ''frozen-1'' ''its'' ''jurgen@example.com'' ''released,'' ''use''');
INSERT INTO public.approval_search VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', '''1'' ''frozen-1'' ''jurgen@example.com'' ''ready''');
INSERT INTO public.approval_search VALUES ('01a2d043-3770-7432-88fe-80098f550a84', '''1'' ''frozen-1'' ''jurgen@example.com'' ''reopened''');
INSERT INTO public.approval_search VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', '''1'' ''exempt'' ''frozen-1'' ''jurgen@example.com''');
INSERT INTO public.approval_search VALUES ('01a2d043-3885-74d8-9ac9-b026ba5bd060', '''1'' ''a'' ''during'' ''freeze'' ''frozen-1'' ''jurgen@example.com'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', '''1'' ''ann@example.com'' ''before'' ''deploy'' ''its'' ''ready'' ''start'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', '''1'' ''ann@example.com'' ''by'' ''ci'' ''deploy'' ''people'' ''started'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2d043-39df-7bc5-84b3-3e5de1970ccc', '''1'' ''expense'' ''jurgen@example.com''');
INSERT INTO public.approval_search VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', '''1'' ''a'' ''approved'' ''jurgen@example.com'' ''passkey'' ''sensitive'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', '''1'' ''by'' ''first'' ''jurgen@example.com'' ''passed'' ''silence'' ''silent'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', '''applied'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', '''approved'' ''create'' ''oliver'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', '''create'' ''oliver'' ''pending'' ''policy''');
INSERT INTO public.approval_search VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', '''late'' ''overdue''');


--
-- Data for Name: approval_search_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search_version VALUES (4);


--
-- Data for Name: approval_votes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_votes VALUES ('01a2d042-f79e-7d6d-b2f2-ede1803dbb6f', '2027-01-01 07:59:39.48+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', '2027-01-01 07:59:39.758+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-f8b3-7172-b997-f184b8f5dbce', '2027-01-01 07:59:39.871+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fa38-7564-b893-f2e761324bc3', '2027-01-01 07:59:40.135+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', '2027-01-01 07:59:40.215+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2d042-fa9a-777a-a5df-4c6de5a404ff', '2027-01-01 07:59:40.234+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', '2027-01-01 07:59:40.454+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', '2027-01-01 07:59:40.513+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', '2027-01-01 07:59:40.602+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', '2027-01-01 07:59:40.626+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', '2027-01-01 07:59:40.79+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', '2027-01-01 07:59:40.84+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', '2027-01-01 07:59:40.868+00', 'user:dave', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', '2027-01-01 07:59:40.901+00', 'user:jürgen@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', '2027-01-01 07:59:41.111+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', '2027-01-01 07:59:41.184+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', '2027-01-01 07:59:41.2+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-fe66-7ede-a52f-bd1e95b590b4', '2027-01-01 07:59:41.248+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d042-ff71-7acb-a740-9c30db3e6309', '2027-01-01 07:59:41.45+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', '2027-01-01 07:59:41.491+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2d043-02b1-7887-8bf1-3f5c2c3b38b9', '2027-01-01 07:59:42.308+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', '2027-01-01 07:59:42.395+00', 'user:away@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', '2027-01-01 07:59:42.441+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0356-77c5-811e-2053a20178eb', '2027-01-01 07:59:42.481+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-03c5-7a0f-b8c7-ff31d850218e', '2027-01-01 07:59:42.593+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0420-7873-bd5c-f9f051843b00', '2027-01-01 07:59:42.757+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0569-74d5-bbb5-226fd5166cd8', '2027-01-01 07:59:43.074+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', '2027-01-01 07:59:43.137+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0653-73c6-b810-8d912b584deb', '2027-01-01 07:59:43.247+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', '2027-01-01 07:59:43.779+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0a3c-74b6-87d1-bccfa70fa04b', '2027-01-01 07:59:44.211+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', '2027-01-01 07:59:44.422+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0b47-793b-afb0-8f1c49d6ce63', '2027-01-01 07:59:44.476+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0b75-7194-af71-74fe8768e125', '2027-01-01 07:59:44.528+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0c1d-7144-85dd-a2900218103c', '2027-01-01 07:59:44.712+00', 'user:local@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', '2027-01-01 07:59:44.811+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', '2027-01-01 07:59:44.885+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', '2027-01-01 07:59:44.915+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0e4b-72ce-bc31-ccf3d79bb2eb', '2027-01-01 07:59:45.246+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', '2027-01-01 07:59:45.371+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', '2027-01-01 07:59:51.394+00', 'user:local@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', '2027-01-01 07:59:51.415+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-26b9-7dea-886b-814c57a22d4b', '2027-01-01 07:59:51.536+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', '2027-01-01 07:59:51.799+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-285c-73e0-b16d-011608abafff', '2027-01-01 07:59:51.929+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-28c7-79e7-b47b-472e58a62749', '2027-01-01 07:59:52.039+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-291e-7613-bf76-31dd7ce4bfc0', '2027-01-01 07:59:52.126+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', '2027-01-01 07:59:52.201+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', '2027-01-01 07:59:52.327+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', '2027-01-01 07:59:52.41+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-3517-79e6-ab94-fd4cd5225297', '2027-01-01 07:59:55.228+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', '2027-01-01 07:59:55.517+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', '2027-01-01 07:59:56.194+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', '2027-01-01 07:59:56.288+00', 'user:bob-on-github', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', '2027-01-01 07:59:56.288+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', '2027-01-01 07:59:56.288+00', 'user:ann@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2d043-3a05-787b-9767-acc02f17070d', '2027-01-01 07:59:56.441+00', 'user:passkey@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', '2027-01-01 08:00:47.877+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210', '2027-01-01 08:00:47.948+00', 'user:carol@example.com', 'approve');


--
-- Data for Name: approval_wakeups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_wakeups VALUES ('01a2d042-f69c-7ca5-8aa1-eae78cb074cc', '2035-12-30 07:59:39.165+00', 2, 20);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-f772-7426-84f2-901d3b2466ff', '2035-12-30 07:59:39.378+00', 2, 27);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fadd-7c0b-bd39-448194c28005', '2035-12-30 07:59:40.254+00', 2, 13);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fb64-7398-851a-70e8b4b07928', '2035-12-30 07:59:40.388+00', 2, 26);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fbb4-7279-923c-cf5a80529060', '2035-12-30 07:59:40.468+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fc19-753c-825f-0fd7671d8fac', '2035-12-30 07:59:40.57+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fc8e-783e-ae0e-42f52c4b0d91', '2035-12-30 07:59:40.687+00', 2, 23);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fd11-7bb3-a5ab-f8059f1c1f3c', '2035-12-30 07:59:40.818+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fd84-73d1-bac6-04774e29bcaf', '2035-12-30 07:59:40.932+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-fddd-7e46-83d9-3d2fdee2889d', '2035-12-30 07:59:41.021+00', 2, 23);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-ffa9-71f0-a836-3737159f0755', '2035-12-30 07:59:41.481+00', 2, 17);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-ff53-7157-b600-849148081aaa', '2035-12-30 07:59:40.395+00', 0, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2d042-ff53-7157-b600-849148081aaa', '2035-12-30 07:59:41.395+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-027b-7d16-8463-717116b07726', '2035-12-30 07:59:42.203+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-02fd-702c-999c-a19dc598013b', '2035-12-30 07:59:42.333+00', 2, 15);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-033b-7c69-9652-c7110227daa5', '2035-12-30 07:59:42.395+00', 2, 23);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-05f9-7b70-ab7e-34cc4403e9d2', '2035-12-30 07:59:43.098+00', 2, 8);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-084d-798b-a29d-1c09fcdac6e2', '2027-01-02 07:59:43.779+00', 3, 4);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-0b18-79a3-ab9b-355b90d4807f', '2035-12-30 07:59:44.408+00', 2, 15);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-0ca8-7132-82c4-6168a0ac0351', '2035-12-30 07:59:44.811+00', 2, 9);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-0ec1-7040-aaee-7e2050695766', '2035-12-30 07:59:45.345+00', 2, 24);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-252f-7c5f-9b7d-df0d262fd577', '2035-12-30 07:59:51.091+00', 2, 17);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-25a5-71d8-b13f-b78694a6ae74', '2035-12-30 07:59:51.206+00', 2, 20);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-2620-7fa8-97ed-5ae580f100f4', '2035-12-30 07:59:51.331+00', 2, 4);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-2701-7a05-bd17-d6a9ac6f2ea3', '2035-12-30 07:59:51.553+00', 2, 29);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-2731-7d20-b2df-77e39a929d3f', '2035-12-30 07:59:51.601+00', 2, 25);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-29a1-7d91-99e0-a2e4b38e9a28', '2027-01-02 07:59:52.226+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-29b8-70a6-b329-a4fea94b4ee3', '2027-01-02 07:59:52.251+00', 2, 5);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-29e1-725b-87f4-94b6d613c86e', '2027-01-02 07:59:52.327+00', 2, 10);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-2a3a-78a7-a59c-444c283cc213', '2027-01-02 07:59:52.378+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-2a4d-7a82-84ee-73c1e91cf6c4', '2027-01-03 07:59:52.41+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-3770-7432-88fe-80098f550a84', '2035-12-30 07:59:55.855+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-37f4-71ee-9c0b-0aed1140341a', '2035-12-30 07:59:55.893+00', 2, 18);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', '2027-01-03 07:59:56+00', 4, 2);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-397d-76cf-871d-9619f23e5728', '2035-12-30 07:59:56.288+00', 2, 22);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-39df-7bc5-84b3-3e5de1970ccc', '2035-12-30 07:59:56.383+00', 2, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-3a2e-7c74-b7f1-82132616e4b5', '2027-01-02 07:59:58.539+00', 2, 19);
INSERT INTO public.approval_wakeups VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2', '2027-01-04 08:00:47.466+00', 2, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2d044-27b2-720c-a71c-88a1a8f80f5f', '2027-01-01 08:01:00.273+00', 2, 5);


--
-- Data for Name: audit_roots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit_roots VALUES (1, 'eyJhbGciOiJFUzI1NiIsImtpZCI6IjRlTUF2elFNQ0V4TkQ4dHlUczlPa1E4ZlFpRmdnc3NtYVJ2UkU0MlVNMFkifQ.eyJudW1iZXIiOjEsImF0IjoiMjAyNy0wMS0wMVQwNzo1OTowNy4xNTZaIiwicG9zaXRpb24iOjAsImFwcHJvdmFscyI6MCwicm9vdCI6ImUzYjBjNDQyOThmYzFjMTQ5YWZiZjRjODk5NmZiOTI0MjdhZTQxZTQ2NDliOTM0Y2E0OTU5OTFiNzg1MmI4NTUiLCJwcmV2aW91cyI6bnVsbH0.n8XVeh5qp2_R9caRqCDMw3TqQPPKsCmojbKmG3dcpCGU9EZzW3z2YEWthUsZ8BNFNx_x47EV1VBkR-X5DGbKdw', '[]');


--
-- Data for Name: cluster_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cluster_nodes VALUES ('vm-101e95ff', 'http://127.0.0.1:33103', 'akka.tcp://approvals@127.0.0.1:44175', 578537475, 3, 'gone', '0.5.0+65d23959132b7530ec2d91e5f12ebda1fce66d1e', '2027-01-01 08:00:14.699546+00', '2027-01-01 08:00:24.924528+00', 7.2, NULL, NULL, '{}', 0, 0, 52, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-e6ac7151', 'http://127.0.0.1:34003', 'akka.tcp://approvals@127.0.0.1:41807', 145779452, 1, 'gone', '0.5.0+65d23959132b7530ec2d91e5f12ebda1fce66d1e', '2027-01-01 07:59:02.51375+00', '2027-01-01 07:59:12.368888+00', 16.5, NULL, NULL, '{}', 0, 0, 52, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-b4b177b5', 'http://127.0.0.1:34577', 'akka.tcp://approvals@127.0.0.1:41067', 968480406, 2, 'gone', '0.5.0+65d23959132b7530ec2d91e5f12ebda1fce66d1e', '2027-01-01 07:59:19.703083+00', '2027-01-01 08:00:06.218664+00', 18, NULL, NULL, '{}', 0, 0, 52, NULL);
INSERT INTO public.cluster_nodes VALUES ('vm-0dd2e8b8', 'http://127.0.0.1:57769', 'akka.tcp://approvals@127.0.0.1:37131', 2141790506, 4, 'up', '0.5.0+65d23959132b7530ec2d91e5f12ebda1fce66d1e', '2027-01-01 08:00:33.274234+00', '2027-01-01 08:00:57.293239+00', 0.5, NULL, NULL, '{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29}', 0, 2, 52, '41606e3b250545d9c1bfbae8d1d780f2e1eadb6b80e82d9405866c7a6540ed81');


--
-- Data for Name: collected_decisions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.collected_decisions VALUES ('01a2d043-0cee-7ac1-8b10-b805db9ca715', NULL, 'a0fb19a553983ea32675d5b31e8125f9', '2027-01-01 07:59:45.002+00');
INSERT INTO public.collected_decisions VALUES ('01a2d043-27c9-7768-bc22-c16ea663a7f9', NULL, '17d1254a52fae15773251be2e6021464', '2027-01-01 07:59:51.829+00');
INSERT INTO public.collected_decisions VALUES ('01a2d043-285c-73e0-b16d-011608abafff', NULL, '8b658b3a963b4fbd92486cbde67cb35d', '2027-01-01 07:59:51.976+00');
INSERT INTO public.collected_decisions VALUES ('01a2d043-fc0f-75bc-8de6-ff8b674b71d0', NULL, 'ProposalWorker', '2027-01-01 08:00:48.299+00');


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

INSERT INTO public.data_protection_keys VALUES ('key-d7707c78-6787-463e-9cbd-946ef04c7976', '<key id="d7707c78-6787-463e-9cbd-946ef04c7976" version="1"><creationDate>2027-01-01T07:59:00.30078Z</creationDate><activationDate>2027-01-01T07:59:00.30078Z</activationDate><expirationDate>2027-04-01T07:59:00.30078Z</expirationDate><descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60"><descriptor><encryption algorithm="AES_256_CBC" /><validation algorithm="HMACSHA256" /><masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection"><!-- Warning: the key below is in an unencrypted form. --><value>2fM6vwLUxsfq5oJ4KK6RZKbtiU5eTwfI22/KCaU3ksaouMM1BWvC4Sj6H8KDpBNQDO4RGGOuhpmLIbMRcMnY2Q==</value></masterKey></descriptor></descriptor></key>', '2027-01-01 07:59:00.48068+00');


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

INSERT INTO public.disabled_destinations VALUES ('webhook', 'gone', 'The endpoint no longer exists (410).', '2027-01-01 07:59:43.081128+00', '2e97554b636471357cfe75e2af878cbedd5d03cc67625777af2e29cfcfd31add');


--
-- Data for Name: ended_sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ended_sessions VALUES ('01a2d043-3074-7618-89ae-a7866dc3c87e', '2027-01-01 07:59:54.48862+00');


--
-- Data for Name: freezes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.freezes VALUES ('01a2d043-34b9-7e8a-b1de-8376c6987852', 1798790395334, 'Lifted', '{frozen-1}', '{}', '2027-01-01 07:59:55.096+00', NULL, 'user:oliver', '2027-01-01 07:59:55.096+00', '2027-01-01 07:59:55.334+00');
INSERT INTO public.freezes VALUES ('01a2d043-3695-76c0-ae3a-23f04167ffa3', 1798790395545, 'Incident', '{frozen-1}', '{}', '2027-01-01 07:59:55.545+00', NULL, 'user:oliver', '2027-01-01 07:59:55.545+00', NULL);
INSERT INTO public.freezes VALUES ('01a2d043-3625-72c2-88f0-75a81a585811', 1798790395582, 'Replaced', '{frozen-1}', '{}', '2027-01-01 07:59:55.437+00', NULL, 'user:oliver', '2027-01-01 07:59:55.437+00', '2027-01-01 07:59:55.582+00');
INSERT INTO public.freezes VALUES ('01a2d043-3751-7341-b7c6-c3d44fbfe6b7', 1798790395739, 'Planned', '{frozen-1}', '{}', '2027-01-31 07:59:55+00', '2027-02-01 07:59:55+00', 'user:oliver', '2027-01-01 07:59:55.739+00', NULL);


--
-- Data for Name: held_erasures; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.held_erasures VALUES ('01a2d043-2972-723c-911d-6a5f64166bf7', 'user:held@example.com', 'Asked for');


--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: incomplete_restores; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('e01b686b2fc0abedee3ddd702d062cae6daaae390d91aa8c1542988ce0642631', NULL, NULL, NULL, 'service:approvals-server', '2027-01-04 07:58:59.738+00', false, false);
INSERT INTO public.invitations VALUES ('6810035de0b6066a06fb45cb2cd654eb8cbff0a103626251db6ee04668a611be', NULL, NULL, NULL, 'service:approvals-server', '2027-01-04 07:59:16.743+00', false, false);
INSERT INTO public.invitations VALUES ('63f562daad83ba1c149bff6bd36b1511a11fcfc459381f24f59aac0632cc3d97', '01a2d042-defe-7eb1-8451-2f97f8f77031', 2, '{group:local-team}', 'user:oliver', '2027-01-04 07:59:33.12+00', false, true);


--
-- Data for Name: known_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.known_people VALUES ('user:local@example.com', '{}', 2, '2027-01-01 07:59:51.358+00', false, '2027-01-01 07:59:51.368458+00', NULL, '2027-01-01 07:59:51.358+00');
INSERT INTO public.known_people VALUES ('uuid:01a2d042-d654-75ee-a988-41589c347899', '{}', 2, '2027-01-01 07:59:51.358+00', false, '2027-01-01 07:59:51.368562+00', NULL, '2027-01-01 07:59:51.358+00');
INSERT INTO public.known_people VALUES ('user:oliver', '{}', 8, '2027-01-01 08:00:45.689+00', false, '2027-01-01 08:00:46.386822+00', NULL, '2027-01-01 08:00:45.689+00');
INSERT INTO public.known_people VALUES ('user:carol@example.com', '{group:security}', 3, '2027-01-01 08:00:47.846+00', false, '2027-01-01 08:00:48.267741+00', NULL, '2027-01-01 08:00:47.846+00');
INSERT INTO public.known_people VALUES ('user:ann@example.com', '{group:platform}', 3, '2027-01-01 08:00:51.412+00', false, '2027-01-01 08:00:52.287704+00', NULL, '2027-01-01 08:00:51.412+00');
INSERT INTO public.known_people VALUES ('user:jürgen@example.com', '{group:sicherheit}', 3, '2027-01-01 08:00:51.733+00', false, '2027-01-01 08:00:52.287762+00', NULL, '2027-01-01 08:00:51.733+00');
INSERT INTO public.known_people VALUES ('user:alice', '{}', 4, '2027-01-01 08:00:51.243+00', false, '2027-01-01 08:00:52.287794+00', NULL, '2027-01-01 08:00:51.243+00');
INSERT INTO public.known_people VALUES ('user:agent', '{}', 1, '2027-01-01 08:00:53.396+00', false, '2027-01-01 08:00:54.264771+00', NULL, '2027-01-01 08:00:53.396+00');
INSERT INTO public.known_people VALUES ('user:away@example.com', '{}', 2, '2027-01-01 08:00:56.005+00', false, '2027-01-01 08:00:56.263686+00', NULL, '2027-01-01 08:00:56.005+00');
INSERT INTO public.known_people VALUES ('user:dave', '{}', 2, '2027-01-01 08:00:55.862+00', false, '2027-01-01 08:00:56.26375+00', NULL, '2027-01-01 08:00:55.862+00');
INSERT INTO public.known_people VALUES ('user:bob@example.com', '{group:platform}', 3, '2027-01-01 08:00:55.659+00', false, '2027-01-01 08:00:56.263758+00', NULL, '2027-01-01 08:00:55.659+00');
INSERT INTO public.known_people VALUES ('uuid:01a2d043-3313-766c-b721-cfda67d24bbc', '{group:platform}', 3, '2027-01-01 08:00:55.659+00', false, '2027-01-01 08:00:56.263763+00', NULL, '2027-01-01 08:00:55.659+00');
INSERT INTO public.known_people VALUES ('user:late', '{}', 1, '2027-01-01 08:00:57.207+00', false, '2027-01-01 08:00:57.217835+00', NULL, '2027-01-01 08:00:57.207+00');


--
-- Data for Name: local_accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.local_accounts VALUES ('01a2d042-d654-75ee-a988-41589c347899', 'user:local@example.com', 2, '{group:local-team}', 2, 'AQAAAAIAAzRQAAAAEA7rCNjgq5GRmeCT7G5JznGQyi9wlrRx+0puciwXB21A+VdLYXY7RP8WlUyiZNp5BQ==', '09882994-275b-46a2-8f9c-79dfd898c16b', 0, 'user:oliver', NULL, '2027-01-01 07:59:32.482756+00', 0);
INSERT INTO public.local_accounts VALUES ('01a2d042-defe-7eb1-8451-2f97f8f77031', 'user:invited@example.com', 2, '{group:local-team}', 1, NULL, NULL, 0, NULL, NULL, NULL, 0);
INSERT INTO public.local_accounts VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', 'user:reporter@example.com', 3, '{}', 3, 'AQAAAAIAAzRQAAAAEC/hti9hyUB/uscKdA8ls61IMrRyXREdB0cEGNmIlfZmoYuWsJjGX3f+1pB75Q9yVQ==', '089b0398-4bef-4891-a18e-2268a12bde30', 0, 'user:oliver', NULL, '2027-01-01 07:59:50.316005+00', 0);
INSERT INTO public.local_accounts VALUES ('01a2d043-2ed6-77d6-8c3f-0dabfc159139', 'user:passkey@example.com', 2, '{}', 2, '', '8a9baf4c-f812-4f2c-8ef4-abb7b0427994', 0, 'user:oliver', NULL, '2027-01-01 07:59:54.503042+00', 0);


--
-- Data for Name: local_groups; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: managers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.managers VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', '01a2d042-d654-75ee-a988-41589c347899', NULL, '2027-01-01 07:59:48.797105+00');


--
-- Data for Name: notification_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notification_reads VALUES ('4752c81e-cbb2-45f4-9995-d33e2d62ca73', 'user:bob@example.com', '2027-01-01 07:59:59.871543+00');
INSERT INTO public.notification_reads VALUES ('984ba626-3de2-8f96-97bc-486c0742c8cd', 'user:bob@example.com', '2027-01-01 08:00:05.252+00');
INSERT INTO public.notification_reads VALUES ('17fa931f-3e40-800e-aa5d-b6adc02b1a6e', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('d31c93e5-6870-87f8-b127-bef1c6dc0cc3', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('219c5c98-4922-81bf-9aa0-ec5ecc66a147', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('00e44679-f6c7-830d-aaa3-4d89ee829be1', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('436d0eb9-426f-83b9-90f0-fb6cd40b222b', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('417ae29b-aca7-8269-bfb7-f6f2ad81416b', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('f0ebc702-ef35-8a56-baab-ce7373db2af2', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('adb7f7d3-1737-8413-bd45-796ed96ea5a3', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('b3355ca0-f328-8c71-9c87-0786551d3087', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('d0363efb-c9f9-84cc-9f36-570f9935b8c8', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('25b9b0ed-bc57-8381-a428-8bdfc2cf457e', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('902b9bae-b5f0-8670-9f5e-090ed4f3f307', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('1c82d878-0032-8ed5-afd9-44dc8d740403', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('de74f0c5-8b69-8a5f-a5e5-04cd51fb9009', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('f10b9600-ac79-84d6-8a17-c7e66518421d', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('24f99194-a324-83ec-8603-a7cec32142c6', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('14810501-7937-8ac3-b1c3-4b06f102b45c', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('11d872d8-a4a9-8b28-9492-5484e3247973', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');
INSERT INTO public.notification_reads VALUES ('3e18d360-fae0-8bfe-bdce-40578dd5b58a', 'user:carol@example.com', '2027-01-01 08:00:05.342+00');


--
-- Data for Name: passkey_challenges; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: passkeys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.passkeys VALUES ('SldrCj7RDTkZ1Mpl1Slc2G3iQa_9eUuBRwMhHNQrdTY', '01a2d043-2ed6-77d6-8c3f-0dabfc159139', 'Passkey 1', 'localhost', 'pQECAyYgASFYIFJxlWMO8/cG+6mdyjvpszjgpHw5XYTYW9ABkTMHNoz7IlggUn+9uymTaZ18cWilT35SpNOq/aKCrWS06ssqTerqjFs=', 0, '{internal}', false, '2027-01-01 07:59:54.449859+00', NULL);


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('01a2d042-d654-75ee-a988-41589c347899', NULL, NULL, '2027-01-01 07:59:30.904742+00');
INSERT INTO public.people VALUES ('01a2d042-defe-7eb1-8451-2f97f8f77031', NULL, NULL, '2027-01-01 07:59:33.119287+00');
INSERT INTO public.people VALUES ('01a2d043-127d-711d-b147-bc3cc3777dfe', NULL, NULL, '2027-01-01 07:59:46.301633+00');
INSERT INTO public.people VALUES ('01a2d043-2ed6-77d6-8c3f-0dabfc159139', NULL, NULL, '2027-01-01 07:59:53.559258+00');
INSERT INTO public.people VALUES ('01a2d043-3313-766c-b721-cfda67d24bbc', NULL, NULL, '2027-01-01 07:59:54.650758+00');


--
-- Data for Name: person_logins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_logins VALUES ('user:bob-on-github', '01a2d043-3313-766c-b721-cfda67d24bbc', '2027-01-01 07:59:54.692797+00');


--
-- Data for Name: person_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_names VALUES ('user:local@example.com', '1970-01-01 00:00:00+00', NULL, '01a2d042-d654-75ee-a988-41589c347899');
INSERT INTO public.person_names VALUES ('user:invited@example.com', '1970-01-01 00:00:00+00', NULL, '01a2d042-defe-7eb1-8451-2f97f8f77031');
INSERT INTO public.person_names VALUES ('user:reporter@example.com', '1970-01-01 00:00:00+00', NULL, '01a2d043-127d-711d-b147-bc3cc3777dfe');
INSERT INTO public.person_names VALUES ('user:passkey@example.com', '1970-01-01 00:00:00+00', NULL, '01a2d043-2ed6-77d6-8c3f-0dabfc159139');
INSERT INTO public.person_names VALUES ('user:bob@example.com', '1970-01-01 00:00:00+00', NULL, '01a2d043-3313-766c-b721-cfda67d24bbc');


--
-- Data for Name: person_subjects; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: policy_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_changes VALUES ('files', 1, 1, 'policy-put', '2027-01-01 07:59:29.868+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"r4oUzU6pnsOx8kxe/LgABQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:29.868Z","payloadHash":"4ab83c792bbcbaace7e2f25a6bd2090e238980e9f05b1200828f44a75253cf10"}', '0000000000000000000000000000000000000000000000000000000000000000', '147061d122d50330f135b12ceb15d57b859c52ae892d8963929f2f07309af1af');
INSERT INTO public.policy_changes VALUES ('files', 2, 2, 'policy-put', '2027-01-01 07:59:30.431+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"xzK1VeivZYHFSJNhNop7uA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":2,"version":2,"type":"policy-put","at":"2027-01-01T07:59:30.431Z","payloadHash":"f4f4cbb510a644a38d2f831c9658f7743ca0b1cc817b7536c597e70a679079b2"}', '147061d122d50330f135b12ceb15d57b859c52ae892d8963929f2f07309af1af', '14d7d7f2d83dbd14b2492908d0df82019868ab2b102a2d6ec5554e101dbcdd7d');
INSERT INTO public.policy_changes VALUES ('access', 1, 1, 'policy-put', '2027-01-01 07:59:30.527+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"DiMPrD44r1L+BWibD5ur2A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"access","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:30.527Z","payloadHash":"7e9094148adabcd82a4b7447ec03202f01b1db83f3499260f2b3698642603487"}', '0000000000000000000000000000000000000000000000000000000000000000', '5c060ad38d7bf15f8a274aaa6decbff1a922f1fd7632bc9f5d39d42930cf83f9');
INSERT INTO public.policy_changes VALUES ('retired', 1, 1, 'policy-put', '2027-01-01 07:59:30.618+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"ySLeDILiUfbsJZpZ/2un5Q==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:30.618Z","payloadHash":"8a691e2bd0983ddf403581756492a4d477090524a7ebcc97ef877e4d694bf4f8"}', '0000000000000000000000000000000000000000000000000000000000000000', '4b82a636929433ecf00c0f5f7cf1061c7b9bf59387e14d2140b905d53ac465db');
INSERT INTO public.policy_changes VALUES ('retired', 2, 1, 'policy-deleted', '2027-01-01 07:59:30.689+00', '{"type":"policy-deleted","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"NlglPvR3FR6MWsvr+xJJ3A==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":2,"type":"policy-deleted","at":"2027-01-01T07:59:30.689Z","payloadHash":"1a5b4a534528f5cc2a0e743b3064f75c473d77986084fbf5f9f8b771c7608b54"}', '4b82a636929433ecf00c0f5f7cf1061c7b9bf59387e14d2140b905d53ac465db', '83e7741add1f6d35d04fb3a0aeff0681d16410bb1cdec261afefb34edba9d3f9');
INSERT INTO public.policy_changes VALUES ('routed', 1, 1, 'policy-put', '2027-01-01 07:59:45.52+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"WOeI7ifkyt/unNc8sEypmg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Manager","rules":[{"from":["manager"],"min":null,"fallback":["user:carol@example.com"]}]},{"name":"Review","anyOf":[[{"from":["user:jürgen@example.com"],"min":null}],[{"from":["group:plat{/suffix}"],"min":2,"fallback":["group:platform"]}]]}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"routed","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:45.520Z","payloadHash":"aa0a2fc7b1dbaf28df71adda91ab8e421ac67e1865b46e77f48fd2980ff5d48b"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e5656e336a4dfc592f9e30d4d7fd48a7030d85e1157a77393f3b8d68a91f34e5');
INSERT INTO public.policy_changes VALUES ('shared', 1, 1, 'policy-put', '2027-01-01 07:59:45.69+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"G+Qpp54FVP63XYlIyTZ63w==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"Owners","rules":[{"from":["user:bob@example.com"],"min":null},{"from":["user:bob@example.com","user:carol@example.com"],"min":null,"when":{"path":"/area","op":"eq","value":"keys"}}],"shareVotes":true}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"shared","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:45.690Z","payloadHash":"178d5da9444450aecdff4e4d65bf5b2d1c7e4cc11b76ae3cc08a2f7b6d0a35b3"}', '0000000000000000000000000000000000000000000000000000000000000000', '3d34f741b77c5555f3c7b188a1ed2535d3e9c159f28d1ab138bf6b10000b2f2c');
INSERT INTO public.policy_changes VALUES ('noticed', 1, 1, 'policy-put', '2027-01-01 07:59:58.651+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"m8WL4utWlIGaYo/uGOPvoQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":86400000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:58.651Z","payloadHash":"58a903232913b94f3aaa14078c4c786cba46288172dc2fc94042d2bbbcbf5731"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e0398b3b885889ce278e2040b785be460afd607dad0fed079aba6d9faecd37cb');
INSERT INTO public.policy_changes VALUES ('commands', 1, 1, 'policy-put', '2027-01-01 07:59:45.892+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"myvRJ2ycxVLXjsDYMNIptA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"path":"/command","op":"runsOnly","value":["git status"]},"autoReject":[{"when":{"path":"/command","op":"matches","value":"\\<sudo\\>[[:space:]]"},"reason":"Never as root."}],"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null,"examples":[{"name":"Status","context":{"command":"git status"},"expect":{"status":"approved"}}]}}', '{"policy":"commands","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:45.892Z","payloadHash":"4b989266530561a2fe9fac355fb3353954e336e69b02aee5d634ad532acbf5d8"}', '0000000000000000000000000000000000000000000000000000000000000000', '73aeb10081b68b0eb2196cc9099dcf36ba403c8c96ca4c297a3c1aa1eca74118');
INSERT INTO public.policy_changes VALUES ('noticed', 3, 3, 'policy-put', '2027-01-01 07:59:58.749+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"hslzFh9LODvoHPW3QLd1kg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":259200000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":3,"version":3,"type":"policy-put","at":"2027-01-01T07:59:58.749Z","payloadHash":"dcdc94365d8563bd7a488b63ad8530236ab4e307d6f4bae50dc8546de9041247"}', '18dd459d6b3f11e1cfae98461f9e037b6949cfcbc250eeab986129bd9d9ba384', '56622c68790caf133d7cef22771e4cbbf611946f9a56eb20ec9b44ba0c7d0f03');
INSERT INTO public.policy_changes VALUES ('timed', 1, 1, 'policy-put', '2027-01-01 07:59:46.039+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"ekj5WkFs/Jf3LhbZmzSjnA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":86400000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":172800000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"timed","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:46.039Z","payloadHash":"4bbbb55e78edfa4219fcbe218b29f2cabc3bd764b8db38cbb58890140bd44203"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f7b213c1e28777736cdcc54b9367c309faac1658d1cc62f8627075989ceacbbc');
INSERT INTO public.policy_changes VALUES ('noticed', 2, 2, 'policy-put', '2027-01-01 07:59:58.709+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"0SAvr8SAy7/ih9oK0FDKZQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":172800000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"noticed","policyVersion":2,"version":2,"type":"policy-put","at":"2027-01-01T07:59:58.709Z","payloadHash":"407bc2a27c4519d21f63ad3195205914ea3b47b7bce8958f0db4cc9e5bab78d0"}', 'e0398b3b885889ce278e2040b785be460afd607dad0fed079aba6d9faecd37cb', '18dd459d6b3f11e1cfae98461f9e037b6949cfcbc250eeab986129bd9d9ba384');
INSERT INTO public.policy_changes VALUES ('expense', 1, 1, 'policy-put', '2027-01-01 07:59:54.734+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"K4SvX8UNXLvAuQxKbmEvNA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"everyone":true,"timeZone":"Europe/Berlin","audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"cost","label":null,"type":"money","pattern":null,"choices":null,"required":null,"default":null,"currency":"EUR"},{"name":"due","label":null,"type":"date","pattern":null,"choices":null,"required":null,"default":null},{"name":"offer","label":null,"type":"link","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":{"all":[{"fact":"/time/hour","op":"ge","value":9},{"fact":"/initiator/groups","op":"contains","value":"group:platform"},{"path":"/due","op":"lt","value":"2027-06-01"}]},"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null},"usesFacts":true}', '{"policy":"expense","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:54.734Z","payloadHash":"ef85d2b581a283293f1d31106a287ea46e23347d2035703f300223881cf43b78"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd22e3db29d21c0a29c0fbb7f561e00f436d0bbe914e0474cc02ac4b18ed29ea1');
INSERT INTO public.policy_changes VALUES ('sensitive', 1, 1, 'policy-put', '2027-01-01 07:59:54.844+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"xFue8kNuZ1a1ehCCuwrsDA==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"maxSignInAgeMs":600000,"approvers":["user:passkey@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"sensitive","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:54.844Z","payloadHash":"83feb8e8c472f4a415c5b3298302df60f730eeed010a62c74f0000434cffd239"}', '0000000000000000000000000000000000000000000000000000000000000000', '09d086ca342c37371a4c30a95c861267ba8d082377078015314f9842024852a8');
INSERT INTO public.policy_changes VALUES ('silent', 1, 1, 'policy-put', '2027-01-01 07:59:54.885+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"34Knt2sSlumfctkPrGJKsg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"security","rules":[{"from":["user:carol@example.com"],"min":null}],"timeoutMs":2000},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":null}],"timeoutMs":86400000}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"approve","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"silent","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:54.885Z","payloadHash":"c2e3ae2483b3f7bc78a27714fedcd056f24f4015ac8fc20228f36a9d3e310277"}', '0000000000000000000000000000000000000000000000000000000000000000', '5218fa7d47d1fad6978f95f94a0ae770c760b5d102cc6a78f533e7e921f439d8');
INSERT INTO public.policy_changes VALUES ('frozen-1', 1, 1, 'policy-put', '2027-01-01 07:59:55.018+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"sg2ahFlLDrLHTYoTmxQ3Kw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:bob@example.com"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"frozen-1","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T07:59:55.018Z","payloadHash":"c6ee4ddee9f9441b9da818f7e19637914688c6c3a152ecf57e989459c79495ac"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e2f5b0d84ee78cff3152515f42a3f1d83d9525485d57341624950f9b6db83e7b');
INSERT INTO public.policy_changes VALUES ('applied', 1, 1, 'policy-put', '2027-01-01 08:00:48.111+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"46pXgGQ9fUodC2IYJvgECQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"The applied change","requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"applied","policyVersion":1,"version":1,"type":"policy-put","at":"2027-01-01T08:00:48.111Z","payloadHash":"7127640dae0c977d225e310d890c9d5d66d84a8d0527ab5b9ca6239e6c6d110e"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f218bf1a20ce684ec8357225a3976efe84149c844b34253e3d0bd7cb82e7b72d');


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
-- Data for Name: ready_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ready_requests VALUES ('01a2d043-364c-776a-beb4-cfc42a177c33', '01a2d043-3695-76c0-ae3a-23f04167ffa3', NULL, 25);
INSERT INTO public.ready_requests VALUES ('01a2d043-3902-7408-9db6-5c4a4e4bafca', NULL, NULL, 2);


--
-- Data for Name: recovery_links; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_migrations VALUES (1, 'initial', '54337c9be5c85d60d39e52a98c94b77f7deb85b5f94eb925fd604860e948b0ad', '2027-01-01 07:58:58.269487+00', 1);
INSERT INTO public.schema_migrations VALUES (2, 'audit_roots', 'f85c680fb5a3f20dd997f5fd9b349693b68dd5efc689c4ede679c0143068d580', '2027-01-01 07:58:58.569324+00', 1);
INSERT INTO public.schema_migrations VALUES (3, 'compatible_from', 'ae094405c7713688ad656c443eaff1b1211e750936ea9fae3a39e09238059161', '2027-01-01 07:58:58.57997+00', 1);
INSERT INTO public.schema_migrations VALUES (4, 'ended_sessions', '2434af84043c4ab1afce9a39c206ec22ce91159bf51f12f4edf7884e3ddc4e2b', '2027-01-01 07:58:58.587894+00', 1);
INSERT INTO public.schema_migrations VALUES (5, 'signed_out_people', '718f2d9050a5a8bb58ca518f97e3785da5fdc685a225f0de9099279e2a38e727', '2027-01-01 07:58:58.599892+00', 1);
INSERT INTO public.schema_migrations VALUES (6, 'retry_key', 'ddb6b5cf6c4d1c1be98baac425208b8aed98488a60e3bdc22035e33a65dddbe3', '2027-01-01 07:58:58.619781+00', 1);
INSERT INTO public.schema_migrations VALUES (7, 'sign_out_key', 'fda5c41494e1b23d27da9788ed38f6d72dbd43cc2021a571bdf941e99a6445d0', '2027-01-01 07:58:58.623894+00', 1);
INSERT INTO public.schema_migrations VALUES (8, 'assignees_by_priority', '4ffc7f2080c1d29caa3938c6316f0af369f455bb00fed39f69ed1a8130e6b462', '2027-01-01 07:58:58.62746+00', 1);
INSERT INTO public.schema_migrations VALUES (9, 'credential_age', '1ae5dc5331e7c8e3d4637a42e55c689838cc760a0d1fde29cca326bb58368c17', '2027-01-01 07:58:58.643853+00', 1);
INSERT INTO public.schema_migrations VALUES (10, 'session_renewals', '339354e5dcb98fead911284adf2a800ae2675b5704153977dab9db8b832aa119', '2027-01-01 07:58:58.651716+00', 1);
INSERT INTO public.schema_migrations VALUES (11, 'search_quotes', '64cfdf5e27a8a2bebeb41b5aa7e4e88ad9717427d890f52608f2c0b3eecad00e', '2027-01-01 07:58:58.667818+00', 1);
INSERT INTO public.schema_migrations VALUES (12, 'disabled_address', '0e59ed1226ec3437ca94b23bb1a7763cd1b9cd92c4a647262f831aa183a27978', '2027-01-01 07:58:58.671764+00', 1);
INSERT INTO public.schema_migrations VALUES (13, 'statistics_lists', 'a132d59dc56f8b6c96303edf60412d3f8e1ba90e20d646bd148458993467d18e', '2027-01-01 07:58:58.676093+00', 1);
INSERT INTO public.schema_migrations VALUES (14, 'idempotency_keys', 'db8db7a9d7eede49227890b56a7b4936d8c0da10c45e3ef7332a294bd04048d6', '2027-01-01 07:58:58.679764+00', 1);
INSERT INTO public.schema_migrations VALUES (15, 'key_collation', 'd24b4edf640ace514f9757ebf021b8cc3d893db64790dc632146dcae09b52579', '2027-01-01 07:58:58.699971+00', 1);
INSERT INTO public.schema_migrations VALUES (16, 'due_deliveries', 'b592821ac98d25191fe17467ef16cf5c1d4e8e594faa4fcc26f79aa7d9d4bcdf', '2027-01-01 07:58:58.932166+00', 1);
INSERT INTO public.schema_migrations VALUES (17, 'delegated_at_creation', '3f07c18a818a71ca28bc386f6421102afaa06ade420fcb2e6b24419895855f76', '2027-01-01 07:58:58.943852+00', 1);
INSERT INTO public.schema_migrations VALUES (18, 'approved_jobs', 'fe744f386516733e93175dda551a070c4d83992002aae0ecc70989ac9837ee28', '2027-01-01 07:58:58.947717+00', 1);
INSERT INTO public.schema_migrations VALUES (19, 'collected_decisions', 'e533cc8758b72b11720029b03a127d1fa64c6bebcf1e4f627cbcefd5897d1145', '2027-01-01 07:58:58.954275+00', 1);
INSERT INTO public.schema_migrations VALUES (21, 'token_keys', '4af3c77bdc3bcae15d028726b02d8551fb41a094aa4e912a43756d7cc602d686', '2027-01-01 07:58:58.992377+00', 1);
INSERT INTO public.schema_migrations VALUES (22, 'search_labels', 'ac2ad31cf49ebc8596f2b758f42f60b8de4cffb8cfad27d1e573e876fc6e7b38', '2027-01-01 07:58:59.016145+00', 1);
INSERT INTO public.schema_migrations VALUES (23, 'people', '2f9719cd200d0716277f6160a8e4e79290359160e70c708e035fc6995cb1316a', '2027-01-01 07:58:59.024588+00', 1);
INSERT INTO public.schema_migrations VALUES (24, 'directory', 'c56799bcde77d13b7b1c4a517cbc5dfd66f9f7f4e4b32765f0af1df78915339d', '2027-01-01 07:58:59.069004+00', 1);
INSERT INTO public.schema_migrations VALUES (25, 'sessions', 'a4d8bd8f0692d292876ccb636c2010579abbe6feee9231a949af460bfa1a559e', '2027-01-01 07:58:59.135974+00', 1);
INSERT INTO public.schema_migrations VALUES (28, 'agents', 'ce739e40da61855c3ed26d10619ec8a4489aab1eebd822d79ed41bdd2e9dfc2f', '2027-01-01 07:58:59.164085+00', 1);
INSERT INTO public.schema_migrations VALUES (29, 'delivery_crashes', '340b751a277794838948ae4671e8a14625e3429a580b74d940b009b50cb2aa67', '2027-01-01 07:58:59.168074+00', 1);
INSERT INTO public.schema_migrations VALUES (30, 'access_versions', '7429cc61f23756d99c63c5be02113c010a684c2e9cd9462003dfc539cc48aed3', '2027-01-01 07:58:59.172651+00', 1);
INSERT INTO public.schema_migrations VALUES (31, 'person_keys', '15202f5779a856bba96fb5dffc7503751c167eb9b2495483ea3293b4c2aa4d46', '2027-01-01 07:58:59.200271+00', 1);
INSERT INTO public.schema_migrations VALUES (33, 'audit_frontier', '3792ad3c53772ac52504517cff24b342c3f28d8a2039ccc4431f2dc1f6170bcf', '2027-01-01 07:58:59.268785+00', 1);
INSERT INTO public.schema_migrations VALUES (35, 'failed_deliveries', 'f1985ab554bd7779d749aac8e734c620c99b5db0d6092ceea076621fbb2fa8c4', '2027-01-01 07:58:59.283779+00', 1);
INSERT INTO public.schema_migrations VALUES (36, 'revocations', 'b8dc4e11260974f4731c947dc942a77ebb210368165bc64aa403416c7a12e3f9', '2027-01-01 07:58:59.288897+00', 1);
INSERT INTO public.schema_migrations VALUES (37, 'account_recovery', 'e9a79c79874b0a5f143c4c3008b891cb8839dde150b2735b964dd917943154c1', '2027-01-01 07:58:59.292715+00', 1);
INSERT INTO public.schema_migrations VALUES (39, 'search_rebuild', 'c4f816de1cc1fb45e2379c708b30b7531b11a443f31d285d61939bf315c73a54', '2027-01-01 07:58:59.319947+00', 1);
INSERT INTO public.schema_migrations VALUES (41, 'admin_requests', 'f6ec0a8113ca795e5fa1c9a61468954455a238588fda88580f5fc2f43e580675', '2027-01-01 07:58:59.351888+00', 1);
INSERT INTO public.schema_migrations VALUES (42, 'policy_notices', 'b90aab4bfd9bbdc07b57c341ccb28a3da168f67a90fd44c2f9e83884be0ef7f4', '2027-01-01 07:58:59.368531+00', 1);
INSERT INTO public.schema_migrations VALUES (49, 'availability', '9093f8e931a7f4f93d015ea2034e2639a085501e1cee400ffd517e45de06b9be', '2027-01-01 07:58:59.487958+00', 1);
INSERT INTO public.schema_migrations VALUES (43, 'workloads', '8fe8500fd1fca06556bb6c56038d36e850483495b561d5679ff269593b8fa827', '2027-01-01 07:58:59.408255+00', 43);
INSERT INTO public.schema_migrations VALUES (34, 'routing', '3ca82cd6bb4fd100d317012df737a09ce7e9432e42313877c430c3f0b7743091', '2027-01-01 07:58:59.272205+00', 34);
INSERT INTO public.schema_migrations VALUES (20, 'named_policies', '0d6b96c23fba628cf11660dc774cb218af0d1c32e58fd3d978a3953ad078f1de', '2027-01-01 07:58:58.980155+00', 20);
INSERT INTO public.schema_migrations VALUES (32, 'local_accounts', '449e9347311bf3b841c2cb61f2a20d0c0d7fe870678874957b166ec71f5baa41', '2027-01-01 07:58:59.215212+00', 32);
INSERT INTO public.schema_migrations VALUES (26, 'allowances', 'fb4ebb02f33a22bfd89b63a01742aad80127a73d84d2b2b9c03b63db4f7ac285', '2027-01-01 07:58:59.151154+00', 26);
INSERT INTO public.schema_migrations VALUES (38, 'local_groups', 'abbe90473b4b6c240eac190c24ac605515aa5a7fe422a56c6a13c6f510b7d488', '2027-01-01 07:58:59.307923+00', 38);
INSERT INTO public.schema_migrations VALUES (47, 'managers', '3dd4abd707b9573a4fa1227747530cf8cab8514167eac1260107be9ba5df6fda', '2027-01-01 07:58:59.463934+00', 47);
INSERT INTO public.schema_migrations VALUES (45, 'device_codes', '1d1492d587685f1bd72b8fd23d38e3d9fc7c2568025525e26744402f977b9550', '2027-01-01 07:58:59.419707+00', 45);
INSERT INTO public.schema_migrations VALUES (44, 'collection_times', 'cd85f33933670cc213d66c49dd415c440b93a357f4fa048e6aa6b727fb0d2222', '2027-01-01 07:58:59.410678+00', 44);
INSERT INTO public.schema_migrations VALUES (46, 'governance', 'cddb12680ff1896194ed3c8cd6daeef41822163a8ff880a2ed422b985ce2e24b', '2027-01-01 07:58:59.43618+00', 46);
INSERT INTO public.schema_migrations VALUES (51, 'passkeys', '8894322bf8fa2f3c35e1d66ee3285d74013a712ae745f94836e6cd9a0b48fa30', '2027-01-01 07:58:59.516545+00', 51);
INSERT INTO public.schema_migrations VALUES (48, 'logins', '753990325baea446e43f0737c9ab79ad00528e6fe4be4106bc0eeb1379786015', '2027-01-01 07:58:59.475991+00', 48);
INSERT INTO public.schema_migrations VALUES (50, 'incomplete_restores', '018fdf75d40cf02685b37e0b8a205e5cf6c7e0aa3b23df7ce0a0f6e5324cbce1', '2027-01-01 07:58:59.498326+00', 50);
INSERT INTO public.schema_migrations VALUES (52, 'freezes', 'f7ad2cbce6a9cab7973dc7ce79301092e861e20ab75a507ff4c693829f812a08', '2027-01-01 07:58:59.544789+00', 52);
INSERT INTO public.schema_migrations VALUES (40, 'admin_log', 'fd959df6124e1e0e9afa175d5d3fbc82fd65dd716f10b80d49eb421f6aac4b41', '2027-01-01 07:58:59.328517+00', 40);


--
-- Data for Name: search_rebuild; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: secret_settings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.secret_settings VALUES ('auth:apikeys:0:key', 'viuRMO8ohTlEEMb2R13QEw==', '0f7143', 1);
INSERT INTO public.secret_settings VALUES ('auth:jwt:signingkey', 'I28Iiqgqww0YNOzJOjANjw==', 'b2adcc', 1);
INSERT INTO public.secret_settings VALUES ('channels:webhook:signingsecret', '49lUv1jmKV7bbC9HQWFwIA==', '3f8a56', 1);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:busy:url', 'SBUPCPhG7QBkslHhWaObnw==', '6ae6d5', 4);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:gone:url', 'Gv/QaR/IcvMUETAtWeWttw==', 'd20367', 4);
INSERT INTO public.secret_settings VALUES ('channels:webhook:endpoints:ok:url', 'qUSDqC2xZ4walNjP8U1R/A==', '6014eb', 4);


--
-- Data for Name: server_availability; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.server_availability VALUES (1, '2027-01-01 08:00:28.61922+00');


--
-- Data for Name: session_renewals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES ('01a2d042-dc32-784e-8897-d598960f27aa', '4f11879ade2f30871f0cb222ba547847687d51df09a3f1f36d6e82175e7c29af', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXaLg46LkAtcoOqXYgxkPdiWiTi_B3D8Db9Cx-OkpoVu34J0k19UrEXgkXXvG3DaEjRmhHDFgW49sd1Y1NHUczWK7e8cT2pw5baD5RWTZllLeJM84njNcgfA8jmqJqXe81rAbuN17VMJVTt1_-dCX9r4p4Da2bSeDKvlUohtwGFLaBIIZmntLlnSkIGsHb4Zox66Zv4wSa8iBSrpDpXK-cmNGtaA80Pa85DAR07GxPoD8OILs3-ESuFxbxe6g9PdlgvDtHTKhFhLoN7JJocCjO1fzBgyfIaMqsELK6iVU2ifl7Q-XhZyRCZHj5o7l5y6X1CZcrlXhEYLdd5QT9--dYegs2fijt1jTnZ567wWdEMut-KcI_NTw-8uymr1_XUericGK4w4uCzVKbNBQ2oAX_yhKUOM0uS1KkB8vm3O4cN_jFuc50vryQ2uG7taZpOeJEFYeuYewEIKcwlb_S7bORTxoaLim3uipwWqOWaV-njn1-U5-Ypg_xsypyfq1jYj593fVjapwt4YFyaOvKBzXc2xFqAHe-mhPu2hgfu_59amTv6WXL397zjTWUJmZP3rvCy-xoSmt0J7bZ6rWI-o5TQu1lnen9_N9ft3-p8Zea47pjs6QHmKDp3BURtssrWFvw2Qrf_QkCDhD_k7pktQ3tJ6', '2027-01-01 07:59:32.419305+00', '2027-01-01 07:59:32.419305+00', '2027-01-01 15:59:32+00');
INSERT INTO public.sessions VALUES ('01a2d043-1494-77cd-b851-257477629455', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXawQXwOfy89K2jaRpjx9O720-w_DK5nFSGBQj477bq24HgLXxV5EW0laK_1nNNz5sRLJAyuRebT6E6G_EU8BWFkRuScocL461-2CvDPAGsFy1vZ-oY3W5_xE1xDekmRHgI3p_hXTixFB3MkwZVbrgQ2E4t3IKja87AqgKT1uSnlB495PUOLE4l77D5tiSln_9J4nUm_dst_pGfY6QrktCkihS6WRXFO-SIl5yYIRtx2c7GmBc94gx0e5JFJ_x3OtKL2WpBrHidwQMDZ_rH1sSX_VWISwnSbKYy-vbzOQQAS2xJSw5xOllupTDskXEB63Vk_UPEAw6Yqp4xyciYj9D2sowIhnEMMWHxfqxQDPfGf-FrzXELWedOwMgnBxZfHixUYTcwtGn3_vTgdtOWnwLkHoYJ-LV0MC7EpsSGaUSSnlKJ9nzWMZMC1NDN_E2oIfQmsNXXcFI7-R2M1GOA8PEPIiw3s8My_xu1FGH4ny77F7gs3qH7wqKyzRNNsAgW-_jpY_Lll3-JFHbOmC5G8PT17lERvHj0ncJQORP355OHCfg6j1DqNXIbtC9ZnnBhKeHl5J56-ACvZeJMf8XeqyLND9JsBG-i8BxSBNhMLi-MMdTr6jQBVsw7Udmv3Y-vhI1Y', '2027-01-01 07:59:46.838471+00', '2027-01-01 07:59:46.838471+00', '2027-01-01 15:59:46+00');
INSERT INTO public.sessions VALUES ('01a2d043-221a-7fce-b844-5a5b33e1bc35', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXZA75eCOAEmxOdBKgkVGt2SCWuFliRm27SIvjfWv7hmaopnjqUeQlGzVAwiucVQz5ev4wr-I_zdQpCerepCe5IS6wCL_BnbWZgo6Fank8VQWPH4dHpyfhGgmYcc5VAUTU7nLukCKnWFssu18IFj-EzrClTsIoUpy5xJrogRaV9caj2iLy1Qn4ZthD7kvHx4f_jCLH92JlC5YRjtkk1D09Gf9GlFFMHLIXCcBtkLqmbLypRGfktnN8ksNCqOu7Jh5mXabIWsY2NiXw3wV1FVTwFQ-X7RqjTXmTFlNkMWTf--20Oow9RGaF6kd5JpTZivmoUB6ejDWXySTKoEPJmfyvGsC-5cIn5b8N44MEq-9UQ3nSgo1JX0aUalLiPVOmq-wTrmfJgvG3LkLoDTazjugDAP2edhI7_yOcNSWra6zEocN1ocxio3Src7JqHesx6u45q0UD5GYfV18vhWLK32k3RXUpjtNUvyaTUV_lovvgEKSR3w2SYtSIIjVdmtcfZjazSDp_Nxzc3kvVbkNFAvuqG7eF1gd-rISKN580oWgtWyHYuaaQJB13GHyB2kQciWPDz09h1EL5HmDCDGtFFs5vHktsqHoRMMZO69HoPyoDWAbAhxDrBGEIrC25wKkS3cYVE', '2027-01-01 07:59:50.304736+00', '2027-01-01 07:59:50.304736+00', '2027-01-01 15:59:50+00');
INSERT INTO public.sessions VALUES ('01a2d043-3280-7d00-9824-71f2d9c5cdfa', 'e1c01d8a371c9fc80e33692e6e5282aba3b57b2d9356262c577b1d7a9731d0b7', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXZ5jxKuYfLSqe3dG88bQHMJxo_hZbXdI2rx9emSkRqEShXGBZtuTqCABkYfoq6Yo0S_Bdz_k7ShltLaYVGEMS_TV7qGAnTJHC5bENQUo5JW6kzi-5tv_1CoqVVy2cdI0nG2Ny8HOaAAw2rNQ0_p4FtNUSc8DPWnIIDxCQxtHD58ihR3NiRdMcFiAwxzEQgMz1Os5EASE8IiV_tzZx6dpYsqCjlig5AupAI7YhL3VP0fM-IWne4b209AH7U_mMyWzZvXa5f4aZz6J_wuQqsDqM4s-hKBXNRdbFYHHTP5JRlFLqeIeZaV1pAGjxgS92Yx09PfFrHNKpn-U7uA7VPMZysInL9SOyQRp4ETv1n3Bzz-M-RuZTyRHcgeSLV7OMjDJbCEd0-H1TsIby4mFWPCkcR4EELGBd_yY4T9XCfBDh53OFdIN7c1RRz4a8dhTQHjjWhrveI1c2tnLeDaSjhIa19LfFw6Yx_GaSc9IkeFyI59t9NxJW0zDl3px2ygHrP-df7vQPji67zLBhKp6AA50PIlMUIF-LQy3kPfrWmNlvTyxn_CaDyyW98A2vOtij3_OPzoS-ZrcV5KbEE0hvokI7v2R5-ysixNgIOL-BLOEBtTe9B1MU_HotV-2JoOP5HH9Xs', '2027-01-01 07:59:54.497871+00', '2027-01-01 07:59:54.497871+00', '2027-01-01 15:59:54+00');
INSERT INTO public.sessions VALUES ('01a2d043-2376-74ba-ae65-c5ef69995f64', 'e19008573b3cf018a011020a0bb85c657d3e6cbe086b74fb81c7cd53472db6d7', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXYli05HzIHNOVwG1Anq2qYAbbAD4YvVPQ6psVoGvvgYQ6cKsMaZVWPNfHlLYSQVX3my5ZXV5iyxnTuITvYMvqZdFQ8fhmlwOrmgMGI6tTRdnY2lNI9XVb0gFaI5RzG4l5eDJ9JilB1sHHxyJT72TAV_VJAUcgsChjhSBLskJOdGjopWbv8Q9IIx4FDW4cIN1pLxX7Yhzkww_RdYrC6HEFtX_s_nFkORJQ2KAVm_hSsxqg7Zyiszhk9o81SDH4qSy6ADQXF0lHfJPvVwJreJZiLg_tz-WwHZh6YpzOugLMTGfwyNs3LHcq28TzlELvnaqa9KaotCrcN8LaEVxpvzQs8JouKl6Sx0ehgDdcUgPZply1FfQtcz7e-JrlMd4aJSBvdRX-KG2BAIBUOPTMeNEtTVlAbcN6EEvsGGvkiszQ2dr6JqjetlPktmMaW53H4qpv11ziNQe03DJ5FROX6WDrcQAiHsYpmo8lt3lVgiveXkSojMiCtjGyWAol6zliafJkU2M0EmfH7iTBC6ok2-BmKMBXP9zxxXPXj7RpM1fB8TWpGPPA0Q50hqbj0_6UalnST0dp_qaTNkpTm-lhZHSNiwhP9_piL-joNQa8k7P12NdeZByhKxw_2QH_-rM18d8HciOCCW2iXWTOLNfUvgiy5N', '2027-01-01 07:59:50.662738+00', '2027-01-01 08:00:54.274557+00', '2027-01-31 07:59:50+00');


--
-- Data for Name: sign_in_attempts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signed_out_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signed_out_people VALUES ('b9711c1b3e6fbf49f19fb9ca1db5251fe4b3ecc42a8269a6d6426905f311ea56', '2027-01-01 07:59:52.529+00', NULL);
INSERT INTO public.signed_out_people VALUES ('da7c1fa495e6dc434f043e841f4687481d12b380a012edefc184a1d5a457b422', '2027-01-01 08:00:23.463+00', NULL);


--
-- Data for Name: signing_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signing_keys VALUES (1, '4eMAvzQMCExND8tyTs9OkQ8fQiFggssmaRvRE42UM0Y', '{"kty":"EC","kid":"4eMAvzQMCExND8tyTs9OkQ8fQiFggssmaRvRE42UM0Y","alg":"ES256","use":"sig","crv":"P-256","x":"0toKBdj6ViwaiOYw3vcnhtnqiMCUvLRiPUZlQRCa6p4","y":"UOtcFdMwz27Lyeol740_FL4ZVq0boABc78Romep3RNc"}', 'CfDJ8Hh8cNeHZz5GnL2UbvBMeXalPOS/8kecnKHO33eNT3Gx+n9JzKNekY36WR9eIWDG59I/dUbTKKt5cKxJKr9kmf1/L3fkQ130fQqGy3znxNU21monx6anck/56n2bpo7eMhyHastJsjIMrbqc2/KT57qKt6C+lJaPyg1Xi6Dn0uc13P9xDH4Da2+EyjeAnnJCP03sbrOaqKNiNfM36Bi40jHU6WN9W1xxP/Ly7uxzxPsZVtxknwEGHihdNKaTsNROix64V+FUmmDlYSS2wdbyIlyYDAPvnI4rB931oJUm3waS', '2027-01-01 07:59:02.62799+00');


--
-- Data for Name: token_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: user_preferences; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.user_preferences VALUES ('user:away@example.com', '{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":{"from":"2026-01-01T00:00:00.000Z","to":"2035-01-01T00:00:00.000Z","delegate":"user:dave"}}', '2027-01-01 07:59:28.529719+00', '2035-01-01 00:00:00+00');
INSERT INTO public.user_preferences VALUES ('user:carol@example.com', '{"channels":{"requested":["in-app"],"reminder":[]},"timeZone":null,"quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":null}', '2027-01-01 07:59:28.713328+00', NULL);


--
-- Data for Name: watched_proposals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.watched_proposals VALUES ('01a2d043-fe2b-792b-89b6-3f9e5342e210');
INSERT INTO public.watched_proposals VALUES ('01a2d043-fedb-77a1-a191-57e420f604f2');


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.approval_audit_log_position_seq', 227, true);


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
-- Name: freezes freezes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.freezes
    ADD CONSTRAINT freezes_pkey PRIMARY KEY (id);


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
-- Name: incomplete_restores incomplete_restores_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.incomplete_restores
    ADD CONSTRAINT incomplete_restores_pkey PRIMARY KEY (entry_hash);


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
-- Name: passkey_challenges passkey_challenges_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkey_challenges
    ADD CONSTRAINT passkey_challenges_pkey PRIMARY KEY (id);


--
-- Name: passkeys passkeys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkeys
    ADD CONSTRAINT passkeys_pkey PRIMARY KEY (id);


--
-- Name: people people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (id);


--
-- Name: person_logins person_logins_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.person_logins
    ADD CONSTRAINT person_logins_pkey PRIMARY KEY (login);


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
-- Name: ready_requests ready_requests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ready_requests
    ADD CONSTRAINT ready_requests_pkey PRIMARY KEY (approval_id);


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
-- Name: server_availability server_availability_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.server_availability
    ADD CONSTRAINT server_availability_pkey PRIMARY KEY (id);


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
-- Name: freezes_revision; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX freezes_revision ON public.freezes USING btree (revision);


--
-- Name: freezes_unlifted; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX freezes_unlifted ON public.freezes USING btree (lifted_at, ends_at);


--
-- Name: idempotency_keys_used_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idempotency_keys_used_at ON public.idempotency_keys USING btree (used_at);


--
-- Name: incomplete_restores_last_position; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX incomplete_restores_last_position ON public.incomplete_restores USING btree (last_position);


--
-- Name: known_people_changed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX known_people_changed ON public.known_people USING btree (changed_at) WHERE (changed_at IS NOT NULL);


--
-- Name: known_people_groups; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX known_people_groups ON public.known_people USING gin (groups);


--
-- Name: passkey_challenges_expires_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX passkey_challenges_expires_at ON public.passkey_challenges USING btree (expires_at);


--
-- Name: passkeys_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX passkeys_person ON public.passkeys USING btree (person_id);


--
-- Name: people_changed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_changed ON public.people USING btree (changed_at);


--
-- Name: person_logins_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX person_logins_person ON public.person_logins USING btree (person_id);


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
-- Name: person_logins access_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE OR UPDATE ON public.person_logins DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.access_changed('people');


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
-- Name: person_logins access_truncated; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER access_truncated AFTER TRUNCATE ON public.person_logins FOR EACH STATEMENT EXECUTE FUNCTION public.access_changed('people');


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


