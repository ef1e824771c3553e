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
    groups text[]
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
    schema_version integer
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
    expires_at timestamp with time zone NOT NULL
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
    signed_in_at timestamp with time zone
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

INSERT INTO public.access_versions VALUES ('keys', '0b534706-d8be-4eba-985b-6b08b2a2dd74');
INSERT INTO public.access_versions VALUES ('policies', 'ab9f567e-9132-4f95-a025-d33fcd1e0493');
INSERT INTO public.access_versions VALUES ('sessions', '34c25a79-465f-4b11-a74d-ffadfd1f8c72');
INSERT INTO public.access_versions VALUES ('people', 'd04ce0f1-9084-4d5c-9697-6fc4ff7a1e26');


--
-- Data for Name: account_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.account_changes VALUES ('01a2bbfb-0496-762b-9020-edfd06af9d25', 1, 'invited', '2026-12-28 09:28:39.851156+00', 'user:oliver', 2, '{group:local-team}');
INSERT INTO public.account_changes VALUES ('01a2bbfb-0496-762b-9020-edfd06af9d25', 2, 'activated', '2026-12-28 09:28:40.220816+00', 'user:local@example.com', NULL, NULL);
INSERT INTO public.account_changes VALUES ('01a2bbfb-0714-7d67-9184-f5cc82f3774a', 1, 'invited', '2026-12-28 09:28:40.471518+00', 'user:oliver', 2, '{group:local-team}');


--
-- Data for Name: api_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.api_keys VALUES ('01a2bbfb-0357-75ea-9a1b-5e346a1fc4a9', 'nightly', 'b370e8dc1d11116a95459cc4d3565361bb4bfc83c8464e0a30b6d3bf70e8b499', 'ak_jdeEl', '{requester}', '{platform}', 'user:oliver', '2026-12-28 09:28:39.523+00', NULL, '2026-12-28 09:28:39.568+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: approval_allowances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_allowances VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', '623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83', '2026-12-29 09:28:48.068+00', 3);


--
-- Data for Name: approval_assignees; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1e9c-71ee-b351-3bc095af97fe', true, 3, '2026-12-28 09:28:46.493+00', '2035-12-26 09:28:46.493+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1eee-7d29-8996-c598eede9da8', true, 0, '2026-12-28 09:28:46.575+00', NULL, NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1eee-7d29-8996-c598eede9da8', true, 0, '2026-12-28 09:28:46.575+00', NULL, NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1efb-7eea-ab7b-caf6edda1953', true, 1, '2026-12-28 09:28:46.587+00', '2035-12-26 09:28:46.587+00', NULL, 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', false, 1, '2026-12-28 09:28:46.648+00', NULL, '2026-12-28 09:28:46.663+00', 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', false, 1, '2026-12-28 09:28:46.648+00', NULL, '2026-12-28 09:28:46.663+00', 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', false, 1, '2026-12-28 09:28:46.754+00', NULL, '2026-12-28 09:28:46.81+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', false, 1, '2026-12-28 09:28:46.754+00', NULL, '2026-12-28 09:28:46.81+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', false, 1, '2026-12-28 09:28:46.754+00', NULL, '2026-12-28 09:28:46.81+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', false, 1, '2026-12-28 09:28:46.754+00', NULL, '2026-12-28 09:28:46.81+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', false, 1, '2026-12-28 09:28:46.878+00', NULL, '2026-12-28 09:28:46.893+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', false, 1, '2026-12-28 09:28:46.905+00', NULL, '2026-12-28 09:28:46.923+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', false, 1, '2026-12-28 09:28:46.905+00', NULL, '2026-12-28 09:28:46.923+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', false, 1, '2026-12-28 09:28:46.905+00', NULL, '2026-12-28 09:28:46.923+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', false, 1, '2026-12-28 09:28:46.905+00', NULL, '2026-12-28 09:28:46.923+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', true, 1, '2026-12-28 09:28:46.934+00', '2035-12-26 09:28:46.934+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', true, 1, '2026-12-28 09:28:46.934+00', '2035-12-26 09:28:46.934+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', true, 1, '2026-12-28 09:28:46.974+00', '2035-12-26 09:28:46.974+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', true, 1, '2026-12-28 09:28:46.974+00', '2035-12-26 09:28:46.974+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', true, 1, '2026-12-28 09:28:47.004+00', '2035-12-26 09:28:47.004+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', true, 1, '2026-12-28 09:28:47.004+00', '2035-12-26 09:28:47.004+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', true, 1, '2026-12-28 09:28:47.004+00', '2035-12-26 09:28:47.004+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', true, 1, '2026-12-28 09:28:47.05+00', '2035-12-26 09:28:47.05+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', true, 1, '2026-12-28 09:28:47.05+00', '2035-12-26 09:28:47.05+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', true, 1, '2026-12-28 09:28:47.05+00', '2035-12-26 09:28:47.05+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', true, 1, '2026-12-28 09:28:47.076+00', '2035-12-26 09:28:47.076+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', true, 1, '2026-12-28 09:28:47.076+00', '2035-12-26 09:28:47.076+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', false, 1, '2026-12-28 09:28:47.076+00', '2035-12-26 09:28:47.076+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', true, 1, '2026-12-28 09:28:47.134+00', '2035-12-26 09:28:47.134+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', true, 1, '2026-12-28 09:28:47.134+00', '2035-12-26 09:28:47.134+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', true, 1, '2026-12-28 09:28:47.134+00', '2035-12-26 09:28:47.134+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', false, 1, '2026-12-28 09:28:47.134+00', '2035-12-26 09:28:47.134+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', true, 1, '2026-12-28 09:28:47.167+00', '2035-12-26 09:28:47.167+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', false, 1, '2026-12-28 09:28:47.224+00', '2035-12-26 09:28:47.224+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', false, 1, '2026-12-28 09:28:47.224+00', '2035-12-26 09:28:47.224+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', true, 1, '2026-12-28 09:28:47.224+00', '2035-12-26 09:28:47.224+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', true, 1, '2026-12-28 09:28:47.224+00', '2035-12-26 09:28:47.224+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', false, 1, '2026-12-28 09:28:47.267+00', NULL, '2026-12-28 09:28:47.306+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', false, 1, '2026-12-28 09:28:47.267+00', NULL, '2026-12-28 09:28:47.306+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', false, 1, '2026-12-28 09:28:47.267+00', NULL, '2026-12-28 09:28:47.306+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', false, 1, '2026-12-28 09:28:47.267+00', NULL, '2026-12-28 09:28:47.306+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', false, 1, '2026-12-28 09:28:47.267+00', NULL, '2026-12-28 09:28:47.306+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', true, 1, '2026-12-28 09:28:47.367+00', '2035-12-26 09:28:47.367+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', false, 1, '2026-12-28 09:28:47.374+00', NULL, '2026-12-28 09:28:47.382+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', false, 1, '2026-12-28 09:28:47.374+00', NULL, '2026-12-28 09:28:47.382+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', true, 1, '2026-12-28 09:28:47.388+00', '2035-12-26 09:28:47.388+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', true, 1, '2026-12-28 09:28:47.388+00', '2035-12-26 09:28:47.388+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', true, 1, '2026-12-28 09:28:47.388+00', '2035-12-26 09:28:47.388+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', true, 1, '2026-12-28 09:28:47.388+00', '2035-12-26 09:28:47.388+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', false, 1, '2026-12-28 09:28:47.404+00', NULL, '2026-12-28 09:28:47.423+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', false, 1, '2026-12-28 09:28:47.434+00', NULL, '2026-12-28 09:28:47.441+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21d4-76ca-a0d3-7c2226939050', false, 1, '2026-12-28 09:28:47.317+00', NULL, '2026-12-28 09:28:47.791+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21e0-7e3a-890d-942dce504cae', false, 1, '2026-12-28 09:28:47.328+00', NULL, '2026-12-28 09:28:47.792+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', false, 1, '2026-12-28 09:28:47.339+00', NULL, '2026-12-28 09:28:48.543+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2258-7e90-aa86-6282bbb978cc', false, 1, '2026-12-28 09:28:47.448+00', NULL, '2026-12-28 09:28:47.463+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2270-7f73-b783-c41d2e284910', false, 1, '2026-12-28 09:28:47.472+00', NULL, '2026-12-28 09:28:47.481+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2282-75be-9294-e92d14388d37', false, 1, '2026-12-28 09:28:47.491+00', NULL, '2026-12-28 09:28:47.491+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2299-79c5-99e9-717e01f1304b', true, 1, '2026-12-28 09:28:47.513+00', '2035-12-26 09:28:47.513+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', false, 1, '2026-12-28 09:28:47.521+00', NULL, '2026-12-28 09:28:47.529+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', true, 1, '2026-12-28 09:28:47.545+00', '2035-12-26 09:28:47.545+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', false, 1, '2026-12-28 09:28:47.545+00', '2035-12-26 09:28:47.545+00', NULL, 'user:list@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', true, 1, '2026-12-28 09:28:47.567+00', '2035-12-26 09:28:47.567+00', NULL, 'user:away@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', true, 1, '2026-12-28 09:28:47.567+00', '2035-12-26 09:28:47.567+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', false, 1, '2026-12-28 09:28:47.578+00', NULL, '2026-12-28 09:28:47.592+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', false, 1, '2026-12-28 09:28:47.578+00', NULL, '2026-12-28 09:28:47.592+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', false, 1, '2026-12-28 09:28:47.578+00', NULL, '2026-12-28 09:28:47.592+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', false, 1, '2026-12-28 09:28:47.578+00', NULL, '2026-12-28 09:28:47.592+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', false, 1, '2026-12-28 09:28:47.601+00', NULL, '2026-12-28 09:28:47.607+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', false, 1, '2026-12-28 09:28:47.616+00', NULL, '2026-12-28 09:28:47.627+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', true, 1, '2026-12-28 09:28:47.367+00', '2035-12-26 09:28:47.367+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', false, 1, '2026-12-28 09:28:47.666+00', NULL, '2026-12-28 09:28:47.79+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', true, 1, '2026-12-28 09:28:47.839+00', '2035-12-26 09:28:47.839+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', true, 1, '2026-12-28 09:28:47.839+00', '2035-12-26 09:28:47.839+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', false, 1, '2026-12-28 09:28:47.966+00', NULL, '2026-12-28 09:28:47.981+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', false, 1, '2026-12-28 09:28:48.053+00', NULL, '2026-12-28 09:28:48.068+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-24d6-702e-b044-45d00c2fae0b', false, 1, '2026-12-28 09:28:48.14+00', NULL, '2026-12-28 09:28:48.14+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', false, 1, '2026-12-28 09:28:48.164+00', NULL, '2026-12-28 09:28:48.164+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', false, 1, '2026-12-28 09:28:48.196+00', NULL, '2026-12-28 09:28:48.202+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2563-7ccb-89a3-2052753adf21', false, 1, '2026-12-28 09:28:48.227+00', NULL, '2026-12-28 09:28:48.227+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', false, 1, '2026-12-28 09:28:48.236+00', '2035-12-26 09:28:48.236+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', true, 1, '2026-12-28 09:28:48.236+00', '2035-12-26 09:28:48.236+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', false, 1, '2026-12-28 09:28:48.258+00', NULL, '2026-12-28 09:28:48.264+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', false, 1, '2026-12-28 09:28:48.269+00', NULL, '2026-12-28 09:28:48.274+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', false, 1, '2026-12-28 09:28:48.312+00', NULL, '2026-12-28 09:28:48.327+00', 'group:local-team');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', false, 1, '2026-12-28 09:28:48.312+00', NULL, '2026-12-28 09:28:48.327+00', 'user:local@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', false, 1, '2026-12-28 09:28:47.339+00', NULL, '2026-12-28 09:28:48.543+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', true, 1, '2026-12-28 09:28:54.827+00', '2026-12-28 09:28:57.827+00', NULL, 'user:nobody');


--
-- Data for Name: approval_audit_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1e9c-71ee-b351-3bc095af97fe', 1, '2026-12-28 09:28:46.493+00', 1, '817', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jUtAC+02SwAL217E9wwK5g==","event":{"id":"01a2bbfb-1e9c-71ee-b351-3bc095af97fe","request":{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.493Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-1e9c-71ee-b351-3bc095af97fe","version":1,"type":"requested","at":"2026-12-28T09:28:46.493Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cede5e8c690ce8785bc4731b77947c32b19a35d237d52e2beaff6195d72b87a3"}', '0000000000000000000000000000000000000000000000000000000000000000', '4d9e12361ed0dd041f02fbc93350f5404d5727fff9e0bee8f46f0321f2c4f73f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1eee-7d29-8996-c598eede9da8', 1, '2026-12-28 09:28:46.575+00', 2, '818', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"88O0hIX49CQypMMhpBV9Yg==","event":{"id":"01a2bbfb-1eee-7d29-8996-c598eede9da8","request":{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":null,"autoApproval":null}}', '{"approvalId":"01a2bbfb-1eee-7d29-8996-c598eede9da8","version":1,"type":"requested","at":"2026-12-28T09:28:46.575Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4c769545605c2b9d032a34e0c96d7c47975545ea839d80e351dcd62fe96659ce"}', '0000000000000000000000000000000000000000000000000000000000000000', '85ea9b79a3ea9c21f315777bbd08816555c96922e4feeca5a860019d38ac89d2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1efb-7eea-ab7b-caf6edda1953', 1, '2026-12-28 09:28:46.587+00', 3, '819', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ig7TMPG+WrlNKJUS+voruA==","event":{"id":"01a2bbfb-1efb-7eea-ab7b-caf6edda1953","request":{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.587Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-1efb-7eea-ab7b-caf6edda1953","version":1,"type":"requested","at":"2026-12-28T09:28:46.587Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"08995c9488627975bc6d1162119cab6bc225c0dc8ede40c04fe262fdecc1d811"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b7cc063aca48f4216bf73ac38be7c761e7384a1880a9382891a4a4ce3559848c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 1, '2026-12-28 09:28:46.648+00', 4, '820', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JIKcVC6IiUePt54yp/UEvA==","event":{"id":"01a2bbfb-1f37-7559-bf55-ec010a3d4f39","request":{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.648Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-1f37-7559-bf55-ec010a3d4f39","version":1,"type":"requested","at":"2026-12-28T09:28:46.648Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"34e8143913aa308fe175dfc5d641ec86e1008e6f059ff2936a964edc522e8257"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e7cf95a7167ff211bf9bc07c56f1c48532deb3971bac06894398a3097f80b123', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 2, '2026-12-28 09:28:46.663+00', 5, '822', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"nVMbwqeNerIamf/KzJt+UQ==","event":{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[]}}', '{"approvalId":"01a2bbfb-1f37-7559-bf55-ec010a3d4f39","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.663Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"dd2733601ce7020e45763cd93c3afc21af970e1213cf0b2b39ccca9a0058f2cb"}', 'e7cf95a7167ff211bf9bc07c56f1c48532deb3971bac06894398a3097f80b123', 'f11c5588c64edbfc94a342519aa6d1039e91fccca340bd4484bb94febcda42f1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 3, '2026-12-28 09:28:46.663+00', 6, '822', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"K8aDOq1GU9J5LzPSZlrkOw==","event":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-1f37-7559-bf55-ec010a3d4f39","version":3,"type":"decided","at":"2026-12-28T09:28:46.663Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"342d754799a17d09bc805e1a5a81e2846922d917b9dc7c02ffacfc31fa3055aa"}', 'f11c5588c64edbfc94a342519aa6d1039e91fccca340bd4484bb94febcda42f1', '65b9792b6d672996812e6e5a1eedb8e67f1d7ca5c21166ccc118565b17a4292d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', 2, '2026-12-28 09:28:46.98+00', 23, '838', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"W7PM6IY9rcOsAsfMUUCPOw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-207d-7a02-bb8f-600151ec13c2","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.980Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c2f79d0b96c43fb70894df7926cf7674d3c0df7a944c78a3ba3389d828103e2c"}', '05c0ef1ea2d023da1327b53edf69e3042bfbd4cd341b3bc032ee635454799e40', '1044eda46a8e75a4a0039ff1671c1f0fbcf7d612fe9fa8e2942e17e58a3f794a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 3, '2026-12-28 09:28:47.981+00', 102, '919', 'decided', NULL, '{"approvalId":"01a2bbfb-245e-7b76-8ff2-177ff0f04b5a","version":3,"type":"decided","at":"2026-12-28T09:28:47.981Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"606ed12376e94c1ef8cd3ca27fb8025cba5ae439baafed6b432105a9736f67c4"}', '238a311e7554232680d4d30e14b3dea9ed95a6a474e96f6a3f432652b936dc13', 'edabc313c8b7df76f8293137bbeefcf41d7d4fa5835bbb4e1dbfc5d8ef3e32aa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 1, '2026-12-28 09:28:46.754+00', 7, '823', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Lc0ZJQBSVxrxN8ki1RryJQ==","event":{"id":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","request":{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.754Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","version":1,"type":"requested","at":"2026-12-28T09:28:46.754Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8a06fa0df69321dc87cf23a77245eba81a8034ebe82b9c15ec60ddcbcb20705b"}', '0000000000000000000000000000000000000000000000000000000000000000', '7ad6d43139898e10aeb5e324cf58d09dcdcc5e847613d6525e7772ffc565444a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 2, '2026-12-28 09:28:46.767+00', 8, '824', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"GqpdDj0NB43PORFcrNcQ+g==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.767Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"acc9dbceff26efa726ed1fcc2ac3f58d43714ab9730dca0e481ff29ab2e11e3c"}', '7ad6d43139898e10aeb5e324cf58d09dcdcc5e847613d6525e7772ffc565444a', '8c150a992eab5bbc3b1c6fc034a22bc12f4eb053fc43766401426adcc259441f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 3, '2026-12-28 09:28:46.81+00', 9, '825', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jZYFMRa6rSEugtCKPlbY7g==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","version":3,"type":"vote-cast","at":"2026-12-28T09:28:46.810Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"36790fa7efa2b0bb54811e9671c144a03eb50d79884f80aa3e17809c7029ef60"}', '8c150a992eab5bbc3b1c6fc034a22bc12f4eb053fc43766401426adcc259441f', 'b1c47b76380c49b87f8354136a0b9283797c6f803e43a7d85440b9625dabc6e1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, '2026-12-28 09:28:46.81+00', 10, '825', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"E8s9ZFwY7yhdbml9iYPrgQ==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"}}}', '{"approvalId":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","version":4,"type":"decided","at":"2026-12-28T09:28:46.810Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"e3a931fc7bf87bca7f5bba62c85ab03dcf2f58e62e4863557e53cd85180fd607"}', 'b1c47b76380c49b87f8354136a0b9283797c6f803e43a7d85440b9625dabc6e1', 'deef0aea9535f3c12a91f73333fac95919aa9d725b916dc43e068e3b6ed5353f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 5, '2026-12-28 09:28:46.851+00', 11, '826', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"/WfplmQQZQrkwULugKDlAQ==","event":{"by":"user:ann@example.com","text":"After the decision"}}', '{"approvalId":"01a2bbfb-1fa2-7bf4-9389-b47f6d894996","version":5,"type":"commented","at":"2026-12-28T09:28:46.851Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"200164fc5fcee17aa235c2770dba7209b9bf71e168ea5864af142b911cfa867c"}', 'deef0aea9535f3c12a91f73333fac95919aa9d725b916dc43e068e3b6ed5353f', 'f3858eb04b625f0f7e88f0f4341fe83604128647dd9f98e435c94a19381bca09', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', 1, '2026-12-28 09:28:46.878+00', 12, '828', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1nnEcaxP8BTfsLnNTu3K2A==","event":{"id":"01a2bbfb-201c-7374-aff8-9a9d483972c1","request":{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.878Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-201c-7374-aff8-9a9d483972c1","version":1,"type":"requested","at":"2026-12-28T09:28:46.878Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"47f93ff70785561bbf6e901186efd6d1b858a9932229e61e3b8b1fc490ade0fe"}', '0000000000000000000000000000000000000000000000000000000000000000', '2603c476c48cf6c7078c885618f9ca52bc48b01dffff3b2a2ac701ce78cea2bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', 2, '2026-12-28 09:28:46.893+00', 13, '830', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ITWY3anVgHi2jIMxnOk6LA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-201c-7374-aff8-9a9d483972c1","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.893Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"1f1f1788230d96df348b405158e888342668677296d597c348389c8741b26986"}', '2603c476c48cf6c7078c885618f9ca52bc48b01dffff3b2a2ac701ce78cea2bd', 'c284f599ff4ae0000d5fe071f3a3857561361e905ccf52041e86b7d25c1a994f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', 3, '2026-12-28 09:28:46.893+00', 14, '830', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ZtQZluBJ4xuretP7LVu5qw==","event":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null}}', '{"approvalId":"01a2bbfb-201c-7374-aff8-9a9d483972c1","version":3,"type":"decided","at":"2026-12-28T09:28:46.893Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"df0f185f34fcec6bbed73976a8e8463f7cb9d6a9b33e6df28c821724788e3c6d"}', 'c284f599ff4ae0000d5fe071f3a3857561361e905ccf52041e86b7d25c1a994f', 'b880cb85b12f6b7c8307d9cc1c4bd5dda2b17486e6c1db4f163eb0d20c681626', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 1, '2026-12-28 09:28:46.905+00', 15, '831', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"FYPoN8K98UwHnmZ12+rQVQ==","event":{"id":"01a2bbfb-2039-74e7-91ed-8c983ad6a8bc","request":{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.905Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2039-74e7-91ed-8c983ad6a8bc","version":1,"type":"requested","at":"2026-12-28T09:28:46.905Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c5a99e6aab9d1402c135ce28e99c88d0e2bde06aeeef7a0523a16d414e38a430"}', '0000000000000000000000000000000000000000000000000000000000000000', '692ff73d08830d77795dd7af795fd7e2ab30cda8f8a29c9b0a0b8c4ba321ef40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 2, '2026-12-28 09:28:46.915+00', 16, '832', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gnmTnf0mI5IP5xaemjrSHA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2bbfb-2039-74e7-91ed-8c983ad6a8bc","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.915Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"0fa7bde3042aab42197408d9014299371bd4acd159136e2afb57c65ccec0dbb8"}', '692ff73d08830d77795dd7af795fd7e2ab30cda8f8a29c9b0a0b8c4ba321ef40', 'f03c11c93ca4ceb0e3b2c2ca679dcd66b0b625657f719a8ae8aa7d7f52348a3b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 3, '2026-12-28 09:28:46.923+00', 17, '833', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"q5U8m/fPLOLgG2/w+Zp47Q==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2bbfb-2039-74e7-91ed-8c983ad6a8bc","version":3,"type":"vote-cast","at":"2026-12-28T09:28:46.923Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"2b2c80a34ab2a9ff0bab1c3e91b3a6a2c6f57ff6ea5c5393489f86829ae4d969"}', 'f03c11c93ca4ceb0e3b2c2ca679dcd66b0b625657f719a8ae8aa7d7f52348a3b', '536177e759444ebb45ea719ef3253c8d71e7df1f2f1b1ce3945e7bbb3109b577', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, '2026-12-28 09:28:46.923+00', 18, '833', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"wkSW+KUZ1QrkZsxq4sHDAQ==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-2039-74e7-91ed-8c983ad6a8bc","version":4,"type":"decided","at":"2026-12-28T09:28:46.923Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"b6e2936bc08e5867b691334b4b3f7d490ce09d92bb3b95badb55b47861715c3c"}', '536177e759444ebb45ea719ef3253c8d71e7df1f2f1b1ce3945e7bbb3109b577', 'f837142f145f588a4a65fd93a617897e90ee6fa3f9c8e03572bb11e9aa2e2f4c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', 1, '2026-12-28 09:28:46.934+00', 19, '834', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5M2yOWUpY9xcNqIRk92+6Q==","event":{"id":"01a2bbfb-2056-79b2-aa36-463f52dc4462","request":{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.934Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2056-79b2-aa36-463f52dc4462","version":1,"type":"requested","at":"2026-12-28T09:28:46.934Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"512e2cbee97644aa830ef592230c9844487236108567a9fbe6c2cc60cb7d476f"}', '0000000000000000000000000000000000000000000000000000000000000000', '712d7a905d6c471a9f6a3a96dc98d9e76991ce5ddf34a9b6d37aa7609751c5ad', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', 2, '2026-12-28 09:28:46.942+00', 20, '835', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"oJqn644H4uwnYnpPoCCRmw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-2056-79b2-aa36-463f52dc4462","version":2,"type":"vote-cast","at":"2026-12-28T09:28:46.942Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"271d124bb1f969d2d037c4a309df38501d317b228ba650ccf7c3c27964893b82"}', '712d7a905d6c471a9f6a3a96dc98d9e76991ce5ddf34a9b6d37aa7609751c5ad', 'e5cc16ac0bbcd1c04d7fef9d436f73e772768d0ba9e3f7b233f39af76b1fbaf3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', 3, '2026-12-28 09:28:46.958+00', 21, '836', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LJNii2bJ1U/bsUTBWzkU9A==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2bbfb-2056-79b2-aa36-463f52dc4462","version":3,"type":"vote-retracted","at":"2026-12-28T09:28:46.958Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"867e4e0ddf99460340788cea7f5ebe2993923bbd91bdd1116a613efd8f15be59"}', 'e5cc16ac0bbcd1c04d7fef9d436f73e772768d0ba9e3f7b233f39af76b1fbaf3', '2feb260de23a126cf6f5439efb6eac646da2f8700114b033698238f00ad84df3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', 1, '2026-12-28 09:28:46.974+00', 22, '837', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CaqDqWsaUf9CN49GeixptQ==","event":{"id":"01a2bbfb-207d-7a02-bb8f-600151ec13c2","request":{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:46.974Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-207d-7a02-bb8f-600151ec13c2","version":1,"type":"requested","at":"2026-12-28T09:28:46.974Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"67dd02cee87981be2bcdb76853ff3719e93025a9208bd6a6565d8f49fa84f324"}', '0000000000000000000000000000000000000000000000000000000000000000', '05c0ef1ea2d023da1327b53edf69e3042bfbd4cd341b3bc032ee635454799e40', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', 3, '2026-12-28 09:28:46.988+00', 24, '839', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gFVN7w5XW1L4u7N22stafg==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2bbfb-207d-7a02-bb8f-600151ec13c2","version":3,"type":"vote-retracted","at":"2026-12-28T09:28:46.988Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"84a442ceaeb22af6064988158e8381b34873157f0ddbe64487c5418deae1c7a6"}', '1044eda46a8e75a4a0039ff1671c1f0fbcf7d612fe9fa8e2942e17e58a3f794a', '1051976c1d5f74885513c589d2ca8942e5d629a8ed3115673148e7f0dfd2de17', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', 4, '2026-12-28 09:28:46.993+00', 25, '840', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JrgBB0bJlnMaN+Aut0h/zA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-207d-7a02-bb8f-600151ec13c2","version":4,"type":"vote-cast","at":"2026-12-28T09:28:46.993Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"0edbcca9ed63dfb729b654b189a7ba425ac5f4caefc5509db8cd3bac8681dc4d"}', '1051976c1d5f74885513c589d2ca8942e5d629a8ed3115673148e7f0dfd2de17', '2f8ddfea72f4964b7125aad20af61050cff3f2cf13c7880fa8ef82dd96599834', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 1, '2026-12-28 09:28:47.004+00', 26, '842', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"KnGcPoG/QUufnHUPBO+MiA==","event":{"id":"01a2bbfb-209b-7ef2-b9bc-44b276e6b211","request":{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.004Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-209b-7ef2-b9bc-44b276e6b211","version":1,"type":"requested","at":"2026-12-28T09:28:47.004Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"82c0b9f3cd37b269cddc0ff7f14fadff9cb58e04ab748bea9527f632030e1134"}', '0000000000000000000000000000000000000000000000000000000000000000', '2f5345307fc208308f02cf15ad172890bfd246e2a8f257922201c8f28e7317df', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 2, '2026-12-28 09:28:47.026+00', 27, '843', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TQ/se5VZ7TMY0mtY9ru5Yw==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2bbfb-209b-7ef2-b9bc-44b276e6b211","version":2,"type":"delegated","at":"2026-12-28T09:28:47.026Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9e7c2783bec5075b71d6375330a82ec7cbe5b2c5032a2bd60a148dd234052de5"}', '2f5345307fc208308f02cf15ad172890bfd246e2a8f257922201c8f28e7317df', 'dfb4c655a6cf8b1bd05603dea24f824d7973f1492c228495870fbc4f2fcc0d45', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', 1, '2026-12-28 09:28:47.05+00', 28, '844', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"l1U9QsKMMQ5cDsZLHMnUmg==","event":{"id":"01a2bbfb-20ca-7149-8779-bc25d4a006bc","request":{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.050Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-20ca-7149-8779-bc25d4a006bc","version":1,"type":"requested","at":"2026-12-28T09:28:47.050Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cb5c4e83dc0220a58785581d02e5eb1b6191ab462eef5c76c9d686530501d0c1"}', '0000000000000000000000000000000000000000000000000000000000000000', '087e6f3d5c0b8769871c50785ff1c2880152a02e19fc021c002be338f811d7cf', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', 2, '2026-12-28 09:28:47.058+00', 29, '845', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4QGl5w6LeEfDMN0rzKhT1Q==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2bbfb-20ca-7149-8779-bc25d4a006bc","version":2,"type":"delegated","at":"2026-12-28T09:28:47.058Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d67f1cfe239c30ff84475d20ce2c8d3d68f4cabff6c6dc3902edd3b3b33592e2"}', '087e6f3d5c0b8769871c50785ff1c2880152a02e19fc021c002be338f811d7cf', '69268f8ea49795c94c62bfc49a0f2b2ef8cea321108bb7c20f943e1577a7ac77', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', 3, '2026-12-28 09:28:47.065+00', 30, '846', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"S+rRiO26DI2hu2hTSe7P8g==","event":{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2bbfb-20ca-7149-8779-bc25d4a006bc","version":3,"type":"vote-cast","at":"2026-12-28T09:28:47.065Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"7edbbea7ae064b8f83ade141f43edd6b5e9df4e825a34d4bcef115c5198574d0"}', '69268f8ea49795c94c62bfc49a0f2b2ef8cea321108bb7c20f943e1577a7ac77', 'ffaa37fb3115a52c0294d057bf9f54aaa0708a8dceffe9b143aa6302f0c38af9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 1, '2026-12-28 09:28:47.076+00', 31, '847', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"i3WrfAjGOEg35+f2wMNr0w==","event":{"id":"01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73","request":{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.076Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73","version":1,"type":"requested","at":"2026-12-28T09:28:47.076Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6da573848d828ddd7e41e80b41bf80a25a77f8c0b9bc20ae7d1219bb204f2893"}', '0000000000000000000000000000000000000000000000000000000000000000', '2691fe7e9a9d6baa2270794ec8be91be45f9fc9fd7fba7a46575eb10c251f676', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 2, '2026-12-28 09:28:47.09+00', 32, '848', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"+WFDh5OmXaohB0YuMXXmYg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73","version":2,"type":"delegated","at":"2026-12-28T09:28:47.090Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0cbf5ba1f9c4812aaa673945b169e7f636772aa8a54bf624195fc5b7010fdbb6"}', '2691fe7e9a9d6baa2270794ec8be91be45f9fc9fd7fba7a46575eb10c251f676', '921ee6fa6e85a69bec5d2bfd032d25f36df4b0cf0e39679036d10dfc4c1f40de', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 3, '2026-12-28 09:28:47.1+00', 33, '850', 'delegation-revoked', '{"type":"delegation-revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ZyaMNlPqwdf+m3YD1b58rA==","event":{"from":"user:bob@example.com","to":"user:dave"}}', '{"approvalId":"01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73","version":3,"type":"delegation-revoked","at":"2026-12-28T09:28:47.100Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b919def73b0f24e1489ee6550fb620c4ad0a77fcd8088ea335591b7bdf69a1b7"}', '921ee6fa6e85a69bec5d2bfd032d25f36df4b0cf0e39679036d10dfc4c1f40de', '8cd539b7683c349ff70f7b559c273f06470973a7916d78b46a86b4144d509611', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 4, '2026-12-28 09:28:47.124+00', 34, '851', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7QaumFD8ojg/QHOB3kAUng==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73","version":4,"type":"vote-cast","at":"2026-12-28T09:28:47.124Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"035a77ef86d3f5d1a8d6b53d9566de28d0c3b447cebbf0789a4ee1be7ab8d400"}', '8cd539b7683c349ff70f7b559c273f06470973a7916d78b46a86b4144d509611', 'c915f5c838d73225d64fdc34f297dbfb7762f0113e5a978e496e5ee0c68cd578', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 1, '2026-12-28 09:28:47.134+00', 35, '852', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JLx00VugflTMe7V/58B9iA==","event":{"id":"01a2bbfb-211e-7fed-aff4-dfa8e88c761b","request":{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.134Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-211e-7fed-aff4-dfa8e88c761b","version":1,"type":"requested","at":"2026-12-28T09:28:47.134Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"789979b0eaa83d1ba10f1994aa844185247e715506c614a3f87d5517385cb067"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c24c16248dbbc63657a9dcba672cd78c23e6d32aee6077ac8dea534b99ff9436', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 2, '2026-12-28 09:28:47.142+00', 36, '853', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"q4lMkDP463uQpbbtuNXbMg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2bbfb-211e-7fed-aff4-dfa8e88c761b","version":2,"type":"delegated","at":"2026-12-28T09:28:47.142Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"72ce194f69b8442a21074b387e29a1896cfb5d53bb9c1b15d8627712554311e2"}', 'c24c16248dbbc63657a9dcba672cd78c23e6d32aee6077ac8dea534b99ff9436', 'cd050f0adeab46788dd348f64ba7e0574f9b0b489542ba120aa38e26f07c7c19', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 3, '2026-12-28 09:28:47.151+00', 37, '854', 'delegated', '{"type":"delegated","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"VpDJeU8kjkF1h1oEzAV7jw==","event":{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"automatic":false}}', '{"approvalId":"01a2bbfb-211e-7fed-aff4-dfa8e88c761b","version":3,"type":"delegated","at":"2026-12-28T09:28:47.151Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fa06513aaac83400892a0fd3b93b57fb40e1be84747fbb3981e17327e316cc62"}', 'cd050f0adeab46788dd348f64ba7e0574f9b0b489542ba120aa38e26f07c7c19', '3b709057dd919aa73684523a819ae93e84b61209f1bd6c011b3602c521913160', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 4, '2026-12-28 09:28:47.158+00', 38, '855', 'vote-cast', '{"type":"vote-cast","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"M7juw+i1G/hxCg3dFKFtyg==","event":{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2bbfb-211e-7fed-aff4-dfa8e88c761b","version":4,"type":"vote-cast","at":"2026-12-28T09:28:47.158Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"074bbd3ba849956526b7542648b2f390c460b4cc9a5aadbc60ebfe88434e730d"}', '3b709057dd919aa73684523a819ae93e84b61209f1bd6c011b3602c521913160', 'bcb09cc3f5b4c0230643b530a53f309a3262cc01ab5a7fb3c070badb53c9d9df', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', 1, '2026-12-28 09:28:47.167+00', 39, '856', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gsONh+Hyf+rx5rmQqBcBjQ==","event":{"id":"01a2bbfb-213f-7e53-9803-46269b00dc50","request":{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.167Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-213f-7e53-9803-46269b00dc50","version":1,"type":"requested","at":"2026-12-28T09:28:47.167Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7d79fe82863cfc31d30dde0f266726c5f17972cdba1525a457bdd1dadc59adff"}', '0000000000000000000000000000000000000000000000000000000000000000', '5d1c88b48b29f224aae0f1fd1ada3cd33a29db076c327653d35895e750412da6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', 2, '2026-12-28 09:28:47.184+00', 40, '857', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uSMvp2zS4WICjjUEQFaujQ==","event":{"by":"user:ann@example.com","text":"Please look"}}', '{"approvalId":"01a2bbfb-213f-7e53-9803-46269b00dc50","version":2,"type":"commented","at":"2026-12-28T09:28:47.184Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c4abd5fa9f84a9b2dcb8df0815219636dbda737f65720273b3bcde4ae07f9e18"}', '5d1c88b48b29f224aae0f1fd1ada3cd33a29db076c327653d35895e750412da6', 'bb025043e1b47be463192492c070b6eb9a724d825a57101d4a906cb7c495fc70', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', 3, '2026-12-28 09:28:47.199+00', 41, '858', 'commented', '{"type":"commented","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"qkpzVS2+pwFhznUoaw/Cpg==","event":{"by":"user:bob@example.com","text":"Why now?\nSecond line"}}', '{"approvalId":"01a2bbfb-213f-7e53-9803-46269b00dc50","version":3,"type":"commented","at":"2026-12-28T09:28:47.199Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8aa22170c2d775499aca036f662421fbd825bfbd1be8c0ebf638e902be59493f"}', 'bb025043e1b47be463192492c070b6eb9a724d825a57101d4a906cb7c495fc70', 'f99b24e7ed8cd9b1e98aa646b92baae91661d17b9fda5a9fb9a5ae82688dac1e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', 4, '2026-12-28 09:28:47.209+00', 42, '859', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"n5L43ojC1/pVZYTqqHU02g==","event":{"by":"user:ann@example.com","text":"Because ‘of’ it"}}', '{"approvalId":"01a2bbfb-213f-7e53-9803-46269b00dc50","version":4,"type":"commented","at":"2026-12-28T09:28:47.209Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7d16f2b67bb85e16263b4b3e1f7c50708d48591d6c09298ce23acf6312ed5142"}', 'f99b24e7ed8cd9b1e98aa646b92baae91661d17b9fda5a9fb9a5ae82688dac1e', '81d7c84d8c5983a4d5d6d13c675f71619c2e54ebf70f177a2ebb7f4b4e88445b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 1, '2026-12-28 09:28:47.224+00', 43, '861', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"GSy3VvAx0qpv6+Y/yPeufA==","event":{"id":"01a2bbfb-2178-77a2-b60b-3a46fdb5388c","request":{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.224Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2178-77a2-b60b-3a46fdb5388c","version":1,"type":"requested","at":"2026-12-28T09:28:47.224Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e3635100f2106be56cf69a3c9135103c55486332511fa64dde96a789548e6709"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ff0dda29c6a26e7c2ecf1ad81c19e4494947902a7a7eb0ea7ea3f1c031f0d238', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 2, '2026-12-28 09:28:47.243+00', 44, '862', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"60/rPBd8R04/lq63Xket+w==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2bbfb-2178-77a2-b60b-3a46fdb5388c","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.243Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"59f80fe518124838fd582f8f597937e8dc8955b4313d989184c5a3f05247e0fa"}', 'ff0dda29c6a26e7c2ecf1ad81c19e4494947902a7a7eb0ea7ea3f1c031f0d238', '3aea1264998871f2c383adf42bb6720f8800a8763c98106c9fee1483a082add4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 3, '2026-12-28 09:28:47.243+00', 45, '862', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"ZwsLTpDIjtP1hNXjUlCjhQ==","event":{"stage":1}}', '{"approvalId":"01a2bbfb-2178-77a2-b60b-3a46fdb5388c","version":3,"type":"stage-opened","at":"2026-12-28T09:28:47.243Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"e7f1dd7f26d2e65f95ba8deca50a7aaa2731ffb7707e91ca2023e60297a0a14b"}', '3aea1264998871f2c383adf42bb6720f8800a8763c98106c9fee1483a082add4', 'f25592c03c75146eb417381dfb031083c4b909080f7c6c0030b198490933c04d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 1, '2026-12-28 09:28:47.267+00', 46, '863', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"VR838dDJNjWYW9bhet1mmA==","event":{"id":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","request":{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.267Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":1,"type":"requested","at":"2026-12-28T09:28:47.267Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ac432012e213913f63d1c57eeeccf8d53e7b9e9d04abfa0d28ffafa2958a7798"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a1e47f2f464ae683dc16c4f3bc43092e674cb78ed131cbdaf10470e2ecd3a633', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 2, '2026-12-28 09:28:47.277+00', 47, '864', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"x6tJRb7yryBA7OhPQ+voAQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.277Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"03b774eb5a1aca2cd0952a1e9c93d6a7ef5b5fb2af41323efcb8b9ace66ba725"}', 'a1e47f2f464ae683dc16c4f3bc43092e674cb78ed131cbdaf10470e2ecd3a633', '38e4a5188c4c9091b788171f000643d2757a69ff78b4ea14258e445998d8f5e1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 3, '2026-12-28 09:28:47.277+00', 48, '864', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"i9Z6ZpRw7qPEVZM+seT6BA==","event":{"stage":1}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":3,"type":"stage-opened","at":"2026-12-28T09:28:47.277Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"3084f7123bfd63ece69a6bc119746af0fcea16f2e2f7cd379c561688ba90521e"}', '38e4a5188c4c9091b788171f000643d2757a69ff78b4ea14258e445998d8f5e1', '762d5a66be378509e785e68029b1514e6a93055459f15be4874ba375e90adbcd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 4, '2026-12-28 09:28:47.288+00', 49, '865', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Srmov9cOB72702924jitcA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[]}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":4,"type":"vote-cast","at":"2026-12-28T09:28:47.288Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"d08a5035847566e74dba098d394ce58bbf3ebd560714a6cb00fe817e15e366da"}', '762d5a66be378509e785e68029b1514e6a93055459f15be4874ba375e90adbcd', '67b0ce3363814ee0584d1a0fe5aac4b7f14a0302b70ee1cd19efdfc724055b0a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 5, '2026-12-28 09:28:47.306+00', 50, '866', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EIjQqK84dndEZp9nmQVmFg==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":5,"type":"vote-cast","at":"2026-12-28T09:28:47.306Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"a12e2373578177e77893e065c5fa97afb133f7ca278eb9fe35c33126e7fac79d"}', '67b0ce3363814ee0584d1a0fe5aac4b7f14a0302b70ee1cd19efdfc724055b0a', '5bd818ee4554ed56c47d84d842d6e84f13954ce3dff06aa06c42ea4e474e9297', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, '2026-12-28 09:28:47.306+00', 51, '866', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"+XpmVWAXnxvFObY7xvyEKQ==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4","version":6,"type":"decided","at":"2026-12-28T09:28:47.306Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"f8bb6474c132f4a018f10636df388099be90363c97dc940ebc00c3d977f177d6"}', '5bd818ee4554ed56c47d84d842d6e84f13954ce3dff06aa06c42ea4e474e9297', 'deaeaacd07b326770759be669b88357db0bf5daf303635cd66a970eaf6098e1e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21d4-76ca-a0d3-7c2226939050', 1, '2026-12-28 09:28:47.317+00', 52, '868', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"CI51R5w6jTilOlpE0knhoQ==","event":{"id":"01a2bbfb-21d4-76ca-a0d3-7c2226939050","request":{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-28T09:28:47.717Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-21d4-76ca-a0d3-7c2226939050","version":1,"type":"requested","at":"2026-12-28T09:28:47.317Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ae658cc8ce5f82598044091052e61c2d20fd47fa127a0b7a671e4a1e92286cea"}', '0000000000000000000000000000000000000000000000000000000000000000', '97a82d75ff986c34bbf78094051de342c24dff445efdd6238c3a6913aeaed903', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21e0-7e3a-890d-942dce504cae', 1, '2026-12-28 09:28:47.328+00', 53, '869', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Hm4VET/ishRJzyeTzZJCzg==","event":{"id":"01a2bbfb-21e0-7e3a-890d-942dce504cae","request":{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-28T09:28:47.728Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-21e0-7e3a-890d-942dce504cae","version":1,"type":"requested","at":"2026-12-28T09:28:47.328Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e9d449809d5852b6c1f4e4fd590920e1c9930e90f89bb1ba338e86239cc2d16f"}', '0000000000000000000000000000000000000000000000000000000000000000', '62259bf811568a2d5c4eadd499d7668173763468247277bc74d8bf888a96199c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 1, '2026-12-28 09:28:47.339+00', 54, '870', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"SZYmbYmATk2fVEDWBRV6bw==","event":{"id":"01a2bbfb-21eb-7211-8b1e-ce3e27dc4408","request":{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-28T09:28:48.539Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-21eb-7211-8b1e-ce3e27dc4408","version":1,"type":"requested","at":"2026-12-28T09:28:47.339Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9b94986d94b42fd14a79224deede67f3c8dec851f388d68515d93ddfc5ec3c37"}', '0000000000000000000000000000000000000000000000000000000000000000', '1417367685dc2b86529246670c398d97d12022a2618650f64b5c8a53fa6e3761', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', 1, '2026-12-28 09:28:47.367+00', 55, '872', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"poXdD/0rR/aAQBee6Xy/6w==","event":{"id":"01a2bbfb-2207-750f-8cbd-22492e955d2b","request":{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.367Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2207-750f-8cbd-22492e955d2b","version":1,"type":"requested","at":"2026-12-28T09:28:47.367Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5cfe79c0f9684bd605443625ed43196f615549869370530e57fa71d51ee086d2"}', '0000000000000000000000000000000000000000000000000000000000000000', '2d139c7bc8901773205d80ce73db223181a495ccb34602167cc432418c51dbc1', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2282-75be-9294-e92d14388d37', 2, '2026-12-28 09:28:47.491+00', 71, '888', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"UAVSCc9DniTs+/NKqQv/ZA==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-2282-75be-9294-e92d14388d37","version":2,"type":"decided","at":"2026-12-28T09:28:47.491Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"2cc8a532fb8206cd13e25455f17215bcda775f2648f12f982ae14a412659ab24"}', '61295209013cfb8f2a38c83ed76a54741a5b435169fbf7283c2b4d8a2188aa41', '02656b9ad861aa310084478cd198a50ad497181d3914a2f1c182455bb2436567', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', 1, '2026-12-28 09:28:47.374+00', 56, '873', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rWJoZPyTRKWHxmpi46T3XA==","event":{"id":"01a2bbfb-220e-7952-ba53-e94653271107","request":{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.374Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-220e-7952-ba53-e94653271107","version":1,"type":"requested","at":"2026-12-28T09:28:47.374Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a6eec59ddc0a66f69ee6d3c08f44a5e2fc08b61137c1bf28c862829f17247dfe"}', '0000000000000000000000000000000000000000000000000000000000000000', '072a55f6ff6b669c2a24432ac5719a1767e604783db2b8cd5086ff2bb16d46a7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', 2, '2026-12-28 09:28:47.382+00', 57, '874', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"k/zT8QFSsUudEM2dEuIYnw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-220e-7952-ba53-e94653271107","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.382Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"62028621371cafa2c73c6dccb4021a8b897f6ad656679890223fe5415a5ebc96"}', '072a55f6ff6b669c2a24432ac5719a1767e604783db2b8cd5086ff2bb16d46a7', 'fb7897bf587c0b2628b8b522e4160fab407e038173f1c2ea8430ba7f47be1e46', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', 3, '2026-12-28 09:28:47.382+00', 58, '874', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"4sWCuc0HBIlxvFxk3hjL3Q==","event":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-220e-7952-ba53-e94653271107","version":3,"type":"decided","at":"2026-12-28T09:28:47.382Z","verdict":null,"outcome":"rejected","cause":"unreachable","stage":null,"payloadHash":"93051288cb4865e34884a78a85febb99c1adf872f9315fe2d497d24413df4e54"}', 'fb7897bf587c0b2628b8b522e4160fab407e038173f1c2ea8430ba7f47be1e46', '56fe86e4dae587bc910540fef177d1fbae97b4bcb694f2e6b812a8f6df6ca49f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', 1, '2026-12-28 09:28:47.388+00', 59, '875', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"rciGoNEGVGllU8fePD8HPw==","event":{"id":"01a2bbfb-221c-7e2f-b76c-6bf696841776","request":{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.388Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-221c-7e2f-b76c-6bf696841776","version":1,"type":"requested","at":"2026-12-28T09:28:47.388Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"87974d7e0aa1ba445390546943ad6574f8cffec5c285ed719462c6ce11008847"}', '0000000000000000000000000000000000000000000000000000000000000000', '00e1c65275687f9f63231af63a1e9b854e78d23e1de2611118f0109911fcfda6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', 2, '2026-12-28 09:28:47.394+00', 60, '876', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"IpiPpgyc5emzmljG7i9VLQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-221c-7e2f-b76c-6bf696841776","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.394Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"5212ad00213cb2d10ce20afa95ae6db158ae467bb55b5bb1166736e5cb2dc1b0"}', '00e1c65275687f9f63231af63a1e9b854e78d23e1de2611118f0109911fcfda6', '818a38677d9822d4c392979926887f4b83ef5cc45794e04de08d49e8109ee0f8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', 3, '2026-12-28 09:28:47.394+00', 61, '876', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"2rtADK49GAXb6pKFR9XdUQ==","event":{"level":1,"to":["group:security","user:dave"],"trigger":"unreachable","deadline":"2035-12-26T09:28:47.388Z"}}', '{"approvalId":"01a2bbfb-221c-7e2f-b76c-6bf696841776","version":3,"type":"escalated","at":"2026-12-28T09:28:47.394Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8ee0e16574936972ea6e9f5bfb856d153c8cb1f61285ef9a95c43eaa2d9c7b23"}', '818a38677d9822d4c392979926887f4b83ef5cc45794e04de08d49e8109ee0f8', '24f47a10a3bd1480f3666ab112ca7e4bd8865ef2502c62dd82447f5f04a3fa25', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', 1, '2026-12-28 09:28:47.404+00', 62, '877', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"sBevjmHJfExFMo8Sqi9zbA==","event":{"id":"01a2bbfb-222c-789c-9ec8-0b6c2b5905a7","request":{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.404Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-222c-789c-9ec8-0b6c2b5905a7","version":1,"type":"requested","at":"2026-12-28T09:28:47.404Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d359610d35c970beda3516a2cefd1e4ccc14a0b478c1a58e0e716f742ae32f12"}', '0000000000000000000000000000000000000000000000000000000000000000', '15fdd5a2bbc8766f24a8fa2f7a8d3ff416fe699e67805bc9d388384f48de0325', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', 2, '2026-12-28 09:28:47.423+00', 63, '881', 'decided', '{"type":"decided","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"b0OjRKjgZOaDNNlvU/UIJA==","event":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null}}', '{"approvalId":"01a2bbfb-222c-789c-9ec8-0b6c2b5905a7","version":2,"type":"decided","at":"2026-12-28T09:28:47.423Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"06733a5a0e78e43cc5002815775dc604a0665cb74edd0cc34595a14c83738d99"}', '15fdd5a2bbc8766f24a8fa2f7a8d3ff416fe699e67805bc9d388384f48de0325', '6716d64e22426b631e44918df66ad664f8db2353dc154a96c7416e788aee0352', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 1, '2026-12-28 09:28:47.434+00', 64, '882', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"x6GQjh2zwVE+bJFFP1Gsvw==","event":{"id":"01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6","request":{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.434Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6","version":1,"type":"requested","at":"2026-12-28T09:28:47.434Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f3f694cb16677cef4dec13698b91fa028befc5fd41103abf4c61cb2c36b30bc4"}', '0000000000000000000000000000000000000000000000000000000000000000', '60d90e3538521e52770faa617d380880b369838fcdf6059f3d17bc53ddfca198', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 2, '2026-12-28 09:28:47.441+00', 65, '883', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"QJYTkCE0Vy2EhJWQnNvCmQ==","event":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null}}', '{"approvalId":"01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6","version":2,"type":"decided","at":"2026-12-28T09:28:47.441Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"bb7b7cb173864825647f9cbb8ab6b64fcbe5bc6fbc975ad62fe3a2195fe1d9e0"}', '60d90e3538521e52770faa617d380880b369838fcdf6059f3d17bc53ddfca198', 'c3af76ef30ca5606f032c4c9a758086e2fea48807e2bac6ead99b281f6c3814b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2258-7e90-aa86-6282bbb978cc', 1, '2026-12-28 09:28:47.448+00', 66, '884', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"k78AL5GhsO83Ns7io2cRvw==","event":{"id":"01a2bbfb-2258-7e90-aa86-6282bbb978cc","request":{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.448Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2258-7e90-aa86-6282bbb978cc","version":1,"type":"requested","at":"2026-12-28T09:28:47.448Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"add62bcf023b3663570c6d1ec8cd19262b57e1d0bb63f50e1fc99717b4df8fce"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c1ade0b67e37574dafb150a917bf3deadace967c549995dd2a7eb912c6ee95bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2258-7e90-aa86-6282bbb978cc', 2, '2026-12-28 09:28:47.463+00', 67, '885', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"MQwR3g45NuILZ9y502cGcg==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null}}', '{"approvalId":"01a2bbfb-2258-7e90-aa86-6282bbb978cc","version":2,"type":"decided","at":"2026-12-28T09:28:47.463Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"de3f094d52f61467ed16fdd683e721a061629aa59da818108d6e36dea5cf14d6"}', 'c1ade0b67e37574dafb150a917bf3deadace967c549995dd2a7eb912c6ee95bd', '4fac6531435cf0a4108d292a8dd9fd6237f7aebfc6b0452f69446bcb2e1b2bb7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2270-7f73-b783-c41d2e284910', 1, '2026-12-28 09:28:47.472+00', 68, '886', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"nVucj0HMdcyLP4R+rx8DDQ==","event":{"id":"01a2bbfb-2270-7f73-b783-c41d2e284910","request":{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.472Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2270-7f73-b783-c41d2e284910","version":1,"type":"requested","at":"2026-12-28T09:28:47.472Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"944e88ddef21fd2e070ab80924df243fb7992f98b072fd64aba780cc58267df9"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cc09564593b72c5c27289cd0b11fbcdb760922e5eb57a8e73f20f8f44cefba9f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2270-7f73-b783-c41d2e284910', 2, '2026-12-28 09:28:47.481+00', 69, '887', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"7p9omORiy3RLkn/Y9719Og==","event":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null}}', '{"approvalId":"01a2bbfb-2270-7f73-b783-c41d2e284910","version":2,"type":"decided","at":"2026-12-28T09:28:47.481Z","verdict":null,"outcome":"rejected","cause":"override","stage":null,"payloadHash":"4b2482cc7ef0ef88a66b738f6116b21c34ea323d38551df4e1eb9bbebc436c5f"}', 'cc09564593b72c5c27289cd0b11fbcdb760922e5eb57a8e73f20f8f44cefba9f', 'ff75e266a5425418be3351d808ac1a5b4577aaee249336f646de2740577bb291', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2282-75be-9294-e92d14388d37', 1, '2026-12-28 09:28:47.491+00', 70, '888', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"539wdSFoOI7MnO4py5JAtg==","event":{"id":"01a2bbfb-2282-75be-9294-e92d14388d37","request":{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.491Z","autoApproval":{"held":true,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"staging","held":true},{"path":"/costUsd","op":"ge","value":100,"actual":99.5,"held":false}]}}}', '{"approvalId":"01a2bbfb-2282-75be-9294-e92d14388d37","version":1,"type":"requested","at":"2026-12-28T09:28:47.491Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"dd61250da5ade671739a4b5b39562e3d62e3c20b6a0295e7bfa9c005851b92d2"}', '0000000000000000000000000000000000000000000000000000000000000000', '61295209013cfb8f2a38c83ed76a54741a5b435169fbf7283c2b4d8a2188aa41', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2299-79c5-99e9-717e01f1304b', 1, '2026-12-28 09:28:47.513+00', 72, '889', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"5QDIowtsC6/IIGuQEbqZVA==","event":{"id":"01a2bbfb-2299-79c5-99e9-717e01f1304b","request":{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.513Z","autoApproval":{"held":false,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"production","held":false},{"path":"/costUsd","op":"ge","value":100,"actual":1,"held":false}]}}}', '{"approvalId":"01a2bbfb-2299-79c5-99e9-717e01f1304b","version":1,"type":"requested","at":"2026-12-28T09:28:47.513Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"31c409fb5fb12a804e6234596e62f429715c4561ed76ef620de263cc9b899d34"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cf824d7fd139a96bef676dc6dabe170b6f5bf57c2cd1a1355a12b8cc13c9b35f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', 1, '2026-12-28 09:28:47.521+00', 73, '890', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"HteVrXdo3erXRRG+BLFb8Q==","event":{"id":"01a2bbfb-22a1-7100-a679-3c5f0f988f56","request":{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.521Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22a1-7100-a679-3c5f0f988f56","version":1,"type":"requested","at":"2026-12-28T09:28:47.521Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"36c0ccf58a9e1cfc22a626cf35e26bb6a6df5b7f1625f889d326c62251a0bd1b"}', '0000000000000000000000000000000000000000000000000000000000000000', '6742e0b867ea37f8ce107d36cb97b49393b3ba0516edaf025c56df860d98a054', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', 2, '2026-12-28 09:28:47.529+00', 74, '891', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"kMq7AgFGYxDNDsgGRNGDbQ==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-22a1-7100-a679-3c5f0f988f56","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.529Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"a467d612c7d2e1e088ccf4ca3befd51798c488af00763aa6615c1b68d48cda6f"}', '6742e0b867ea37f8ce107d36cb97b49393b3ba0516edaf025c56df860d98a054', 'df4e8ee7c7ccf3c3f3146647e26dc888cc849363a842751bf0c2aab100d976b9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', 3, '2026-12-28 09:28:47.529+00', 75, '891', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"h6mdH/4dsNpiv7tn+cNfmA==","event":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-22a1-7100-a679-3c5f0f988f56","version":3,"type":"decided","at":"2026-12-28T09:28:47.529Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"78f796bfa9389f5ff81843c1afcbb264e649828391afd003d83c838c0f11533c"}', 'df4e8ee7c7ccf3c3f3146647e26dc888cc849363a842751bf0c2aab100d976b9', '01a03a958a98bd4540b822988d3759fd52e8af741e60503a4ed406ca76166184', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', 1, '2026-12-28 09:28:47.545+00', 76, '893', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"M/alNL1KP9aToZ40TFy4LQ==","event":{"id":"01a2bbfb-22b8-7d57-b040-baab8299a003","request":{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.545Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22b8-7d57-b040-baab8299a003","version":1,"type":"requested","at":"2026-12-28T09:28:47.545Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8256b88c746bb521c6dbda637254b21146fa66b5c0d3d8e10e99ae65097421fa"}', '0000000000000000000000000000000000000000000000000000000000000000', '87b7c1d759ba2ace56347dc33393a2235a76c1e602e31b862ad9d10b27e31598', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', 2, '2026-12-28 09:28:47.556+00', 77, '894', 'reminded', '{"type":"reminded","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"mvxPd93Vx7gS48XtCRpglg==","event":{"to":["user:bob@example.com"],"marks":0,"scheduled":false}}', '{"approvalId":"01a2bbfb-22b8-7d57-b040-baab8299a003","version":2,"type":"reminded","at":"2026-12-28T09:28:47.556Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f69d8888c9f5c44905249e49d691102fafb9dd4da4b6bfb87e74fba868b65aa2"}', '87b7c1d759ba2ace56347dc33393a2235a76c1e602e31b862ad9d10b27e31598', '0be4f9ca9a13b3e97b71c91cb4405592e847f2f097526befc2cdcd3d61521bf9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', 1, '2026-12-28 09:28:47.567+00', 78, '895', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"iZjsI4DqEPtaZ39hbEbyqQ==","event":{"id":"01a2bbfb-22cf-7097-83b5-a50e78676431","request":{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.567Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22cf-7097-83b5-a50e78676431","version":1,"type":"requested","at":"2026-12-28T09:28:47.567Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5af86f940bf9df739dd91087c4125a88663221c7b9ce4e77c44f027538b79a50"}', '0000000000000000000000000000000000000000000000000000000000000000', '84e2c95a40dca7c6cb905c31e859bc3345b076d02b8a69d7797e2a6de9eaf082', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', 2, '2026-12-28 09:28:47.567+00', 79, '895', 'delegated', '{"type":"delegated","actor":"user:away@example.com","channel":"api","address":null,"key":null,"salt":"eyMYusOeVhUnCGEauT/3ZA==","event":{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"automatic":true}}', '{"approvalId":"01a2bbfb-22cf-7097-83b5-a50e78676431","version":2,"type":"delegated","at":"2026-12-28T09:28:47.567Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"db6a4fee12b98234b0fea5215f623a14afed557c95321a0b64711fe93d8dfd5c"}', '84e2c95a40dca7c6cb905c31e859bc3345b076d02b8a69d7797e2a6de9eaf082', '3c9389b33a6f6f63fd26a9ce9e09855608bc3017efe5678ebd47dbe155e1fe45', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', 1, '2026-12-28 09:28:47.578+00', 80, '896', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"RE8H132TOEst8rQroWw7Wg==","event":{"id":"01a2bbfb-22da-7e68-a567-162ecd1349b6","request":{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.578Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22da-7e68-a567-162ecd1349b6","version":1,"type":"requested","at":"2026-12-28T09:28:47.578Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"10085c205c8ad81c69be1e3ffff399ff7b6f244960ab8eb36c2fe80b66d0437b"}', '0000000000000000000000000000000000000000000000000000000000000000', '3774383618471dc56729ab01b14e05146e7141a6eb8fbf1547952ba59e516fae', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', 2, '2026-12-28 09:28:47.584+00', 81, '897', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1DjR6WmMXLrvWkudXMeczA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2bbfb-22da-7e68-a567-162ecd1349b6","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.584Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b6c4aeb9a37f00fb1dea82714d88626f0d126e581e801da530c1f9b892463b10"}', '3774383618471dc56729ab01b14e05146e7141a6eb8fbf1547952ba59e516fae', '67838cf60cd7288c579a4d4a6dbaba06d546b62f3a47559d6615b54a47902390', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', 3, '2026-12-28 09:28:47.592+00', 82, '898', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QsEhaQAf2Ffk9fYcM61gfA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2bbfb-22da-7e68-a567-162ecd1349b6","version":3,"type":"vote-cast","at":"2026-12-28T09:28:47.592Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"dda667a25aabe48a8b70cbf8023a476ad326dfc00ee0015b4f8231c510d8c24c"}', '67838cf60cd7288c579a4d4a6dbaba06d546b62f3a47559d6615b54a47902390', 'f11d23d329ee9b79f55aa8cf2f820402bd2e43431edbb2d0b150dbc4815fd54a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, '2026-12-28 09:28:47.592+00', 83, '898', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"/pGcRYraHHdm+W9lMM+xJA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-22da-7e68-a567-162ecd1349b6","version":4,"type":"decided","at":"2026-12-28T09:28:47.592Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"7b4a22bb271f307253a4135bb4d1a2358f3b264a9321f0ad823c39d7a1c0db70"}', 'f11d23d329ee9b79f55aa8cf2f820402bd2e43431edbb2d0b150dbc4815fd54a', 'c1fe67ada4ebde846348a58b50bd01fcf0b3ca8fc1b8d18928929ea3ef452d11', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', 1, '2026-12-28 09:28:47.601+00', 84, '899', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"FhXE3+daLysTAC8lbr7XCA==","event":{"id":"01a2bbfb-22f1-75ff-849b-e2e2e9370954","request":{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"},"deadline":"2035-12-26T09:28:47.601Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22f1-75ff-849b-e2e2e9370954","version":1,"type":"requested","at":"2026-12-28T09:28:47.601Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"62c2d59fbc6bda2c0ea83c1acb2193ecfc2e7042d1bae4e68d103e876d8bbc65"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b0473885dac9fb46ef5cfc7456c7dc2781439f727f54f86d4677a52b71ff84dd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', 2, '2026-12-28 09:28:47.607+00', 85, '900', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"gjpEAHsbxfqhfLcTu520rw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-22f1-75ff-849b-e2e2e9370954","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.607Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"d01d963e937c5684aa49ee00f79957a373cd8cd72621d62978780142c106c778"}', 'b0473885dac9fb46ef5cfc7456c7dc2781439f727f54f86d4677a52b71ff84dd', '68480f220d904a9e9f903a24d3442f72e9b33e243b72605f1311d4c8b07b0163', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', 3, '2026-12-28 09:28:47.607+00', 86, '900', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"D2GLQimeOyfAp5WO1x+pFA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-22f1-75ff-849b-e2e2e9370954","version":3,"type":"decided","at":"2026-12-28T09:28:47.607Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"b59b961169b3f73831afb5a56f15e0a4d1d6eec5c4742270d5cbae117c71c849"}', '68480f220d904a9e9f903a24d3442f72e9b33e243b72605f1311d4c8b07b0163', '34919330b22041fa99bb2f6dff2b4d2415a93dfbcd7e0671cfa35458cd96d92b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', 3, '2026-12-28 09:28:47.79+00', 96, '910', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"zEj7P2xv9ymGpsQ6rIiA6Q==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-2317-7d54-9bb3-01af66c1b846","version":3,"type":"decided","at":"2026-12-28T09:28:47.790Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"192ef61c6516a2cf1bf5b0b7e0262e852f870cea25f2e967474143a0019a2498"}', 'ed7e8536a07dc4a89d3aa0e8a27c7da03b8b1a68bdf74e88d90686c3e2d8ce4f', 'a2c52d11f77042b3fe75b6c86344068232d22ab5a719958f0a9b9af411c7122c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', 1, '2026-12-28 09:28:47.616+00', 87, '901', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"23Yz6EHuqv9uCQcqMWKtiA==","event":{"id":"01a2bbfb-22ff-7175-a29e-bdac1dbde042","request":{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"},"deadline":"2035-12-26T09:28:47.616Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-22ff-7175-a29e-bdac1dbde042","version":1,"type":"requested","at":"2026-12-28T09:28:47.616Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3fcf3d23f61256cb52b9e9650f1afb16a9cd7241d240d27d6be17394265a6b4a"}', '0000000000000000000000000000000000000000000000000000000000000000', '74a7a05f45d86e6377fe92ce63a03973cd4f7ee6575da0fd0e4279cae9cb0f90', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', 2, '2026-12-28 09:28:47.627+00', 88, '903', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Iv9+IidbDdh5JVUBLdRssA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-22ff-7175-a29e-bdac1dbde042","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.627Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"16695681d258331d7add6479fe9777e2b3a3468e0ced01c54f76f7c63894de64"}', '74a7a05f45d86e6377fe92ce63a03973cd4f7ee6575da0fd0e4279cae9cb0f90', '99d9941f0763345d57def8db5413137d816497d8d6a31889d3213753fccfb34e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', 3, '2026-12-28 09:28:47.627+00', 89, '903', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"dzkphvLb+0zICG3ewxr81g==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-22ff-7175-a29e-bdac1dbde042","version":3,"type":"decided","at":"2026-12-28T09:28:47.627Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0da19160958f70f47536901072e357fa899472846e8aada2e626fb8159c458f8"}', '99d9941f0763345d57def8db5413137d816497d8d6a31889d3213753fccfb34e', '06eb8f780bbd93df31307e879acd3a018a162b23979b1278b8740d6a3a71ee5d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 2, '2026-12-28 09:28:47.663+00', 90, '904', 'reminded', '{"type":"reminded","actor":null,"channel":null,"address":null,"key":null,"salt":"ulTSbmDDraVj8AusJsTsVQ==","event":{"to":["user:bob@example.com"],"marks":1,"scheduled":true}}', '{"approvalId":"01a2bbfb-21eb-7211-8b1e-ce3e27dc4408","version":2,"type":"reminded","at":"2026-12-28T09:28:47.663Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2d11667c6cb68dc722cda591aa8bf8ba50ab9530b4f31a3d4c6a1968607b2c12"}', '1417367685dc2b86529246670c398d97d12022a2618650f64b5c8a53fa6e3761', '179608607a5d15f18c63f1e2d7bf2f8a6f53fdeb85171179381e9f0acf491432', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', 1, '2026-12-28 09:28:47.666+00', 91, '906', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WoUSDgWifktwb6m8JUtEVA==","event":{"id":"01a2bbfb-2317-7d54-9bb3-01af66c1b846","request":{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"},"deadline":"2035-12-26T09:28:47.666Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2317-7d54-9bb3-01af66c1b846","version":1,"type":"requested","at":"2026-12-28T09:28:47.666Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9601d1672373db47775c488b7baaf3bad70b2ac7f11321a025d927eabfdb1aca"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ab675596a80e768d24c9ea7fafd5fb1f408f63481234b8b59cbefd590ca5d23c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', 2, '2026-12-28 09:28:47.671+00', 92, '907', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"a/tvXLpWm/hc+3gM/jwecA==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2035-12-26T09:28:47.367Z"}}', '{"approvalId":"01a2bbfb-2207-750f-8cbd-22492e955d2b","version":2,"type":"escalated","at":"2026-12-28T09:28:47.671Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9642316df3b875444c8028ca7bd588d78ea3a3af41f65b35a2f3dae3e254881a"}', '2d139c7bc8901773205d80ce73db223181a495ccb34602167cc432418c51dbc1', '4668867dc0f177df6a5fbb1e2890132d0f1fa859f8893fa4f3ace5fb245a413e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21d4-76ca-a0d3-7c2226939050', 2, '2026-12-28 09:28:47.791+00', 93, '910', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"phZgofOWuHPDB1nczsk8yQ==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-21d4-76ca-a0d3-7c2226939050","version":2,"type":"decided","at":"2026-12-28T09:28:47.791Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"282aeb6520f9e24737fb554fd31d48b6c92f3dc1c212cc3f5c932ca3381ec626"}', '97a82d75ff986c34bbf78094051de342c24dff445efdd6238c3a6913aeaed903', '8a0465151c4e290bb4ad68542425c353d35239f0a08ba9ccbafde772f2532336', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21e0-7e3a-890d-942dce504cae', 2, '2026-12-28 09:28:47.792+00', 94, '910', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"PEHnQS1UFAFUo0d/WTMuUQ==","event":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-21e0-7e3a-890d-942dce504cae","version":2,"type":"decided","at":"2026-12-28T09:28:47.792Z","verdict":null,"outcome":"approved","cause":"timeout","stage":null,"payloadHash":"bc62e4c942bed6cc781bded2ebfc7214f8221bad007fb1151aeca84aefe3e265"}', '62259bf811568a2d5c4eadd499d7668173763468247277bc74d8bf888a96199c', '4d371b2543496c260dff1b0c28c2323c388d6f12185a010fb88096b51feb52a0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', 2, '2026-12-28 09:28:47.79+00', 95, '910', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"kwXB6Oxn4QHwUF5RGYj5rg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-2317-7d54-9bb3-01af66c1b846","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.790Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"c1961be13efdf8d86d75b46d07a87e67816fe329499db7cb66e4a845476c5e38"}', 'ab675596a80e768d24c9ea7fafd5fb1f408f63481234b8b59cbefd590ca5d23c', 'ed7e8536a07dc4a89d3aa0e8a27c7da03b8b1a68bdf74e88d90686c3e2d8ce4f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 1, '2026-12-28 09:28:47.839+00', 97, '912', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},"salt":"N/uGMaYanXkOLwrXCExN3Q==","event":{"id":"01a2bbfb-23de-7bd1-aa20-e9327efe2c2c","request":{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:47.839Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-23de-7bd1-aa20-e9327efe2c2c","version":1,"type":"requested","at":"2026-12-28T09:28:47.839Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e07d3c4f89922c3517739a798bdd0354b8f3c3759467f14dd8b54e4f13e532d6"}', '0000000000000000000000000000000000000000000000000000000000000000', '9b3a0674727dd953bf4b12233ff3cacdfcbffae3c28028b24a59ee620b17ed10', '1055fe0d88e57e99a8f51bc3d599b200');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 2, '2026-12-28 09:28:47.925+00', 98, '914', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},"salt":"4tQyNUfxc0I9mcdByWp4yQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-23de-7bd1-aa20-e9327efe2c2c","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.925Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"f788b6938bb7924156bf07089530d83a0adaf2d32068a66cd9076f9f7d4131ad"}', '9b3a0674727dd953bf4b12233ff3cacdfcbffae3c28028b24a59ee620b17ed10', 'd756f79e16cf7dbebc0325fa19a5d0e53f45f5846dfae9e5b5b191b05469b6eb', 'b7b453fe9cac342e11ca88e2fb6218b6');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 3, '2026-12-28 09:28:47.957+00', 99, '916', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"},"salt":"E8e/h8177WmHpgi+FZlI5g==","event":{"by":"user:ann@example.com","text":"Once"}}', '{"approvalId":"01a2bbfb-23de-7bd1-aa20-e9327efe2c2c","version":3,"type":"commented","at":"2026-12-28T09:28:47.957Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"fcd1fb6fff2eeb4d4f2d929f7d7bb5dfdd642e0b652a84b2d1a910c1c7d49577"}', 'd756f79e16cf7dbebc0325fa19a5d0e53f45f5846dfae9e5b5b191b05469b6eb', 'd4df56a43e43d54329319207972654dc993f7b88ec4861cd594878ad2474479b', '833805e502a2a044790deeb52120932b');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 4, '2026-12-28 09:28:48.01+00', 103, '923', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Em9SNl0QV7td7oU/qeHT4g==","event":{"versions":[1,2,3],"reason":"Asked for"}}', '{"approvalId":"01a2bbfb-245e-7b76-8ff2-177ff0f04b5a","version":4,"type":"erased","at":"2026-12-28T09:28:48.010Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"4e7e3dc4bde37b3254c29ece726b800c2757c8489b88f7817df6287a73acc3c7"}', 'edabc313c8b7df76f8293137bbeefcf41d7d4fa5835bbb4e1dbfc5d8ef3e32aa', '6e33648278cc8a6a85fb11d7e1a35329fbedd64329b07e02dfa80a6f3f3ec441', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 1, '2026-12-28 09:28:47.966+00', 100, '917', 'requested', NULL, '{"approvalId":"01a2bbfb-245e-7b76-8ff2-177ff0f04b5a","version":1,"type":"requested","at":"2026-12-28T09:28:47.966Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"8d7c284606362198caaa3c43c775d6871d2c4bf74c20133f327ddaf7e117ddeb"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e9c96ea95f9b4634b230298515662e7da4f1b6e8ec26bbe20e4477b557e374f2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 2, '2026-12-28 09:28:47.981+00', 101, '919', 'vote-cast', NULL, '{"approvalId":"01a2bbfb-245e-7b76-8ff2-177ff0f04b5a","version":2,"type":"vote-cast","at":"2026-12-28T09:28:47.981Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"915faa3f44ae43cac8adc339ddfceba6ea02a8511ce6c56b1417489222c85293"}', 'e9c96ea95f9b4634b230298515662e7da4f1b6e8ec26bbe20e4477b557e374f2', '238a311e7554232680d4d30e14b3dea9ed95a6a474e96f6a3f432652b936dc13', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 1, '2026-12-28 09:28:48.053+00', 104, '927', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"vareTBfWw3deRvIiF/9dow==","event":{"id":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","request":{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.053Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","version":1,"type":"requested","at":"2026-12-28T09:28:48.053Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e3e1af86f9d154f1280a71b848767358decdf0be25251af514c6caaf40e9dc54"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a7a451ff9eab6492e7bf3f7556b51a1f0d5ceb7afaaadb06d86bb0cf4cb721ac', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 2, '2026-12-28 09:28:48.068+00', 105, '928', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"GoxFQHK9kCnlTELgpO9n2Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.068Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"a36792123f141d14f9bff5995dd7935b52eec1f44ebacc43440e6624509f0532"}', 'a7a451ff9eab6492e7bf3f7556b51a1f0d5ceb7afaaadb06d86bb0cf4cb721ac', '69b83404ebb807d58c5f2418aefb2e90a5cf25000e3074900ef393d864efe3bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 3, '2026-12-28 09:28:48.068+00', 106, '928', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"Lee5RHKaikUwfedPX2QwLw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","version":3,"type":"decided","at":"2026-12-28T09:28:48.068Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"2739945969ff23ffbe24d0d61ff4b8aa48226ac69e8e27e4ec6a548d979caf57"}', '69b83404ebb807d58c5f2418aefb2e90a5cf25000e3074900ef393d864efe3bd', 'fcdc60cf865de483a180262c14fa580695958b24652ee54fefcec7d0b762014b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 4, '2026-12-28 09:28:48.129+00', 107, '930', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"jHbUUZeWUPSeu9DhWQJsrg==","event":{"by":"01a2bbfb-24d6-702e-b044-45d00c2fae0b"}}', '{"approvalId":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","version":4,"type":"allowance-used","at":"2026-12-28T09:28:48.129Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0ee05de6aea5162a755d5ee4a2060c2d248e2d6829672e4e6ab50782628a0bee"}', 'fcdc60cf865de483a180262c14fa580695958b24652ee54fefcec7d0b762014b', 'af0a5ece9a74086900af6bc2d711db5dcf248fbfa19f000fc167626ef461336d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24d6-702e-b044-45d00c2fae0b', 1, '2026-12-28 09:28:48.14+00', 108, '931', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"DklALdWcI0n20J7xAOHmJg==","event":{"id":"01a2bbfb-24d6-702e-b044-45d00c2fae0b","request":{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.140Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-24d6-702e-b044-45d00c2fae0b","version":1,"type":"requested","at":"2026-12-28T09:28:48.140Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ff3cec7d87e1b5ba7a8b25895f6c2d7219a13284f0135f55ec649040c7f545fd"}', '0000000000000000000000000000000000000000000000000000000000000000', '7336b137dcb26c531b9d79ff9d784119623a063b664f24c38b944bceff5e417d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24d6-702e-b044-45d00c2fae0b', 2, '2026-12-28 09:28:48.14+00', 109, '931', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"0BX35d51SOFfa0KtPQKLfQ==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7"}}', '{"approvalId":"01a2bbfb-24d6-702e-b044-45d00c2fae0b","version":2,"type":"decided","at":"2026-12-28T09:28:48.140Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"4e01948fb12a12321467ab07850c9079da2a2eb150a410a17c0822e13419632b"}', '7336b137dcb26c531b9d79ff9d784119623a063b664f24c38b944bceff5e417d', '2c82729a477bbdd9d6590e7607275e560788461c9f1e3808518e1a8bff6dc43a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 5, '2026-12-28 09:28:48.158+00', 110, '932', 'allowance-used', '{"type":"allowance-used","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"kxOS/OpVnYJuw76JP+m33A==","event":{"by":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf"}}', '{"approvalId":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7","version":5,"type":"allowance-used","at":"2026-12-28T09:28:48.158Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"30aacffcf8c21bec6c05cad4b4ac04293074a9f073bdff07ebccafce8dc70d03"}', 'af0a5ece9a74086900af6bc2d711db5dcf248fbfa19f000fc167626ef461336d', '80299e8f9f6efb3ade856314a9eec4a179d76614e8b1edef013ea5118eceba57', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 6, '2026-12-28 09:28:48.22+00', 119, '939', 'commented', '{"type":"commented","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"JcFR3ub410OBWdEUVoMqAQ==","event":{"by":"user:agent","text":"After the revocation"}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":6,"type":"commented","at":"2026-12-28T09:28:48.220Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"46eaea3ebb577ea74cd858d6cf659a6d18d5c3745d0b054ca232609e60feb792"}', '642256edd74867307ebc2eb75dba6ae6a6cd4a595405e9ab4d2eb8e4883d8321', 'e1f7a63f0fd3ba18c59ad66ff9fa020b8a1cb1423f151e432ca6458c92ba9eeb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 1, '2026-12-28 09:28:48.164+00', 111, '933', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"pnoftrCbwhxfcWxOscTRSA==","event":{"id":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf","request":{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.164Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf","version":1,"type":"requested","at":"2026-12-28T09:28:48.164Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e93e53a814fa8f10fbe6f4fc9da70edf4aa16f5b2989d30bac68754c88ba9bf1"}', '0000000000000000000000000000000000000000000000000000000000000000', '982d5b2acac6c840437643b2d33ac4edbdebdac8f50f638b925d22f9093ba770', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 2, '2026-12-28 09:28:48.164+00', 112, '933', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"hL91Cxp0GbczjAl3MzmKLg==","event":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"allowance":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7"}}', '{"approvalId":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf","version":2,"type":"decided","at":"2026-12-28T09:28:48.164Z","verdict":null,"outcome":"approved","cause":"allowance","stage":null,"payloadHash":"9aa87ce4613e8a200d2b9ffc356cbb9d3eb281c3934901fc4dde21db69dd1692"}', '982d5b2acac6c840437643b2d33ac4edbdebdac8f50f638b925d22f9093ba770', '602b63826d1713fd9249404b2b5c7253d8d486988484549542c3c826bdd593b4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 3, '2026-12-28 09:28:48.187+00', 113, '935', 'revoked', '{"type":"revoked","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"1Yn0V6mZuD8Diefd17dfNA==","event":{"by":"user:agent","reason":"Wrong file"}}', '{"approvalId":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf","version":3,"type":"revoked","at":"2026-12-28T09:28:48.187Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cb6899b5fb94e0011de94f330d80f208832b8cd219ff11a1e626461facbffae1"}', '602b63826d1713fd9249404b2b5c7253d8d486988484549542c3c826bdd593b4', 'eac76d239a5bc20d75a6597b09855aed85ac8f69abdcb17e1303f2fe86343242', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 1, '2026-12-28 09:28:48.196+00', 114, '936', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"Qh/GE9Mh6Tl1qbi5p+tPdA==","event":{"id":"01a2bbfb-2544-77ca-b882-1001b1170863","request":{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.196Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":1,"type":"requested","at":"2026-12-28T09:28:48.196Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"16773ed04d1e1fd010188085264a86026c71ec9d327c5f734932bd57f70c671d"}', '0000000000000000000000000000000000000000000000000000000000000000', '91a6dd371db4ab500fc155e1d02e764d120b65025c5c1ce1a49ad57d9b35c033', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 2, '2026-12-28 09:28:48.202+00', 115, '937', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"nqzASOFep3qLWZOpZ1+9Fg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"allowance":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.202Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"0bffb646ec1c26d774fc9490f036d362a0ed664bd84a8d39c9ea4c4b647f42d7"}', '91a6dd371db4ab500fc155e1d02e764d120b65025c5c1ce1a49ad57d9b35c033', 'ca5e379ce69a8530e824618846f1100b6d66aed18fb5d8f2cdd8823dcec4b98d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 3, '2026-12-28 09:28:48.202+00', 116, '937', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"YMLgz0E8GhvKGzyBfNrBmA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"grants":{"uses":5,"forMs":86400000}}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":3,"type":"decided","at":"2026-12-28T09:28:48.202Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"f01f6c340f0a2b7b49631633f5145107839d01f32ddb5764348bff11c5491626"}', 'ca5e379ce69a8530e824618846f1100b6d66aed18fb5d8f2cdd8823dcec4b98d', '2db0a5c255b271f7a521262c97914d3efee5f17036a8acb996bc02f16bc1babb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 4, '2026-12-28 09:28:48.213+00', 117, '938', 'allowance-ended', '{"type":"allowance-ended","actor":null,"channel":null,"address":null,"key":null,"salt":"TNmVogjJv2Txl4m+zLzodw==","event":{"reason":"revocation"}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":4,"type":"allowance-ended","at":"2026-12-28T09:28:48.213Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"535a982cfa11162c6cdb9ec584c662b286acb045f689c917070474b5a813c02a"}', '2db0a5c255b271f7a521262c97914d3efee5f17036a8acb996bc02f16bc1babb', 'cc86311bfb02ce6365f53dc5150084d45ef165cc830a62e7d2655c8b49061bf9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 5, '2026-12-28 09:28:48.213+00', 118, '938', 'revoked', '{"type":"revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"OE7jVhE3o/SvJckT5rCanA==","event":{"by":"user:bob@example.com","reason":"Too broad"}}', '{"approvalId":"01a2bbfb-2544-77ca-b882-1001b1170863","version":5,"type":"revoked","at":"2026-12-28T09:28:48.213Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b5f4cb5934f22757b39f85025725d28a6262d5f2cec1e8709ec47b080540ff4b"}', 'cc86311bfb02ce6365f53dc5150084d45ef165cc830a62e7d2655c8b49061bf9', '642256edd74867307ebc2eb75dba6ae6a6cd4a595405e9ab4d2eb8e4883d8321', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2563-7ccb-89a3-2052753adf21', 1, '2026-12-28 09:28:48.227+00', 120, '940', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"jvDfb4D7jIXPsET/7TF0Tg==","event":{"id":"01a2bbfb-2563-7ccb-89a3-2052753adf21","request":{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.227Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2563-7ccb-89a3-2052753adf21","version":1,"type":"requested","at":"2026-12-28T09:28:48.227Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d6f4f9e9e75a9c9a2201be5276c59d7670f0341fc4a8f18535c65138f5335899"}', '0000000000000000000000000000000000000000000000000000000000000000', '45a6bdcb15b8e0feb914b9678840c90883c0327aad334fbaa28e637b77bf47ea', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2563-7ccb-89a3-2052753adf21', 2, '2026-12-28 09:28:48.227+00', 121, '940', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"WharK1lpy+gcIOUAlg0W6w==","event":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null}}', '{"approvalId":"01a2bbfb-2563-7ccb-89a3-2052753adf21","version":2,"type":"decided","at":"2026-12-28T09:28:48.227Z","verdict":null,"outcome":"rejected","cause":"auto","stage":null,"payloadHash":"57e76d36a4e98b03e9de2dbe9613ae5e1c5013f2b67ccdec58c6aec1863b8cdc"}', '45a6bdcb15b8e0feb914b9678840c90883c0327aad334fbaa28e637b77bf47ea', '21e6d1e87474fb235e3f38e43fd1cdcab126c49ea4029213dc344dd806f2f83f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 1, '2026-12-28 09:28:48.236+00', 122, '942', 'requested', '{"type":"requested","actor":"user:agent","channel":"api","address":"127.0.0.1","key":null,"salt":"A+GVbcb0O9ckUYuLeWIbww==","event":{"id":"01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb","request":{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.236Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb","version":1,"type":"requested","at":"2026-12-28T09:28:48.236Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"df5e208421f8271fd679ce40640338e17b5aad2fc1153aff78ae501116c836ff"}', '0000000000000000000000000000000000000000000000000000000000000000', '8d85c22d6313cc28a46bf5910d7f9e198d41124f8ddd6c1ab1b3db7066b696fd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 2, '2026-12-28 09:28:48.242+00', 123, '943', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ezHiKvaJtYow6ysC074szw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.242Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"526a460967e7d9c62683849972534207d07a8e1c3518f5d69989f6bdfe232fa2"}', '8d85c22d6313cc28a46bf5910d7f9e198d41124f8ddd6c1ab1b3db7066b696fd', '96c1a16333972f2ae64d83983f7b55872dd238a0da7951ff9dfe38d61c34d4d7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 3, '2026-12-28 09:28:48.242+00', 124, '943', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"f3BiVi37mmv6ertaOwQxVg==","event":{"stage":1}}', '{"approvalId":"01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb","version":3,"type":"stage-opened","at":"2026-12-28T09:28:48.242Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"0cd386b253b6ecfe58edf833acb945fbdbc8af4041d14d0d7a0a9776b5e2b885"}', '96c1a16333972f2ae64d83983f7b55872dd238a0da7951ff9dfe38d61c34d4d7', '5ff7aab651c943631a8e858dddf3775b6d6e302f9b1fea6cac13298a1df9af44', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', 1, '2026-12-28 09:28:48.258+00', 125, '944', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"YeR8vg9QLfd5xte9tz6E/A==","event":{"id":"01a2bbfb-2582-746a-860a-9aeec09cb95c","request":{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.258Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-2582-746a-860a-9aeec09cb95c","version":1,"type":"requested","at":"2026-12-28T09:28:48.258Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"73041bbaed88382c7fd44df97fac560b06f1456b9fefdee4f5de025d98d0e9be"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c5b5ed89b6d2bce6e6a523887e4f69d22850681491969482ef7a98f7bf2c0adb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', 2, '2026-12-28 09:28:48.264+00', 126, '945', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"h/Tt/E5dd5ntNb0vNsPgww==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2bbfb-2582-746a-860a-9aeec09cb95c","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.264Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"9180b1bc1ecb174f9ba098718917417b5711cdca064a1a24d09920099e87487a"}', 'c5b5ed89b6d2bce6e6a523887e4f69d22850681491969482ef7a98f7bf2c0adb', '3e0396114a09962656dca50dd8ace832a73d51c0be7eaed8ed3bc4af62fbf678', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', 3, '2026-12-28 09:28:48.264+00', 127, '945', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"ptltuEoM4b/H0ZSC1Dl0bA==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-2582-746a-860a-9aeec09cb95c","version":3,"type":"decided","at":"2026-12-28T09:28:48.264Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"303ea80c3c36c0f264616d0c7c59ce7cddc23d4d6c9d26f381637f21e205a5bc"}', '3e0396114a09962656dca50dd8ace832a73d51c0be7eaed8ed3bc4af62fbf678', '2f18e7125fd5f281c40f48170223f44e4850b3368646bcfecc810ba8e3ab9519', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 5, '2026-12-28 09:28:48.3+00', 132, '950', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"aLPn2vpXMNyhztoLnNf7hA==","event":{"versions":[1,2,3,4],"reason":"Asked for"}}', '{"approvalId":"01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559","version":5,"type":"erased","at":"2026-12-28T09:28:48.300Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"66dc5640b7a3f03fe8754d31bde7e2509767e3efab2aeac2d7347c7975ab166a"}', 'bfc8abd05d11fea7b35f216859809d4f30d79f518ed67456e8e7599ef0114a90', 'dbc59122f2454407deced1c8420fe219611b9d4e8f5c837a613f71d1ae382e6d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 1, '2026-12-28 09:28:48.269+00', 128, '946', 'requested', NULL, '{"approvalId":"01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559","version":1,"type":"requested","at":"2026-12-28T09:28:48.269Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"718a3b51552ff526e83cc7223bf01beff9b47c41bc64c2cd9a2c588412c38432"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b8d1f651fba7cd884e98ebd34d404480cb8f764a9d566a7b8d1fb11c789f09bb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 2, '2026-12-28 09:28:48.274+00', 129, '947', 'vote-cast', NULL, '{"approvalId":"01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.274Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e465e11794333dbb4549dd702c9ab0feb30e7f950ccaa70d1848ba8e70568d67"}', 'b8d1f651fba7cd884e98ebd34d404480cb8f764a9d566a7b8d1fb11c789f09bb', 'de8092a045d1ad80d256f5ca099fc473822393466657f77b78eb7940a9884e9c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 3, '2026-12-28 09:28:48.274+00', 130, '947', 'decided', NULL, '{"approvalId":"01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559","version":3,"type":"decided","at":"2026-12-28T09:28:48.274Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"93b4465cb2de2ac72a79c4a259206cf16f3552ea5ba5b5275f22650d9d69b596"}', 'de8092a045d1ad80d256f5ca099fc473822393466657f77b78eb7940a9884e9c', '70730c8afee636d18cf502a157d09bbb6f0cd298c54d8d4208cc8da6d6264f8e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 4, '2026-12-28 09:28:48.282+00', 131, '948', 'revoked', NULL, '{"approvalId":"01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559","version":4,"type":"revoked","at":"2026-12-28T09:28:48.282Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7753221a2d486ae138f5e80d4accd63de01698d5f43b039fa0fb385667fcff4b"}', '70730c8afee636d18cf502a157d09bbb6f0cd298c54d8d4208cc8da6d6264f8e', 'bfc8abd05d11fea7b35f216859809d4f30d79f518ed67456e8e7599ef0114a90', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', 1, '2026-12-28 09:28:48.312+00', 133, '952', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BL44nhKFgFwYV/DUJEaHUg==","event":{"id":"01a2bbfb-25b8-7d0f-bde7-81266113ca95","request":{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-26T09:28:48.312Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-25b8-7d0f-bde7-81266113ca95","version":1,"type":"requested","at":"2026-12-28T09:28:48.312Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"951eb9ede8cf6918cde6487ea4ac81d9893b5b846aec75abe71c1de04dfd15aa"}', '0000000000000000000000000000000000000000000000000000000000000000', '90a6ac823314c31abeb98a3cc09075720ebec277db57080c5844ed64c6719e4a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', 2, '2026-12-28 09:28:48.327+00', 134, '953', 'vote-cast', '{"type":"vote-cast","actor":"user:local@example.com","channel":"web","address":"127.0.0.1","key":null,"salt":"yn/Wn0s85FbsETzP3V26vw==","event":{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"invitedBy":"user:oliver"},"person":"01a2bbfb-0496-762b-9020-edfd06af9d25"}', '{"approvalId":"01a2bbfb-25b8-7d0f-bde7-81266113ca95","version":2,"type":"vote-cast","at":"2026-12-28T09:28:48.327Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3b5237e36c1c1f6f8e30a81c0e834701de56ae79e1733cd1cd4b6ec8c1e5496c"}', '90a6ac823314c31abeb98a3cc09075720ebec277db57080c5844ed64c6719e4a', '7425e079f4fac9c3c92719744f56e80b59c4ba2a25edd4aadce84019e318620f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', 3, '2026-12-28 09:28:48.327+00', 135, '953', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"jp+HMXaRo8lDJirYf0i21w==","event":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-25b8-7d0f-bde7-81266113ca95","version":3,"type":"decided","at":"2026-12-28T09:28:48.327Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"8e47c3e5a44e4c1c05b0be882827da8355bb4efbd221bc73bfeb56e13d8e0711"}', '7425e079f4fac9c3c92719744f56e80b59c4ba2a25edd4aadce84019e318620f', '2878e5df7e0a343c2e99ccf6a2a7ead7f222e23676a821e6010dfcf9e94d709a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 3, '2026-12-28 09:28:48.443+00', 136, '957', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"jwqgKbOrnXfq6F3N4JPLcQ==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2026-12-28T09:28:48.539Z"}}', '{"approvalId":"01a2bbfb-21eb-7211-8b1e-ce3e27dc4408","version":3,"type":"escalated","at":"2026-12-28T09:28:48.443Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1a710ca52d26bc2068c531b558bc0c7a7f15841d7f71ce35f4fb11abea65e848"}', '179608607a5d15f18c63f1e2d7bf2f8a6f53fdeb85171179381e9f0acf491432', 'cd3bd1f239ea111b17edc3edb2c37eac7e828ce0734d44d37bb2f960c05b91f7', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 4, '2026-12-28 09:28:48.543+00', 137, '959', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"EGn98gaBaNVYKQcHYaS2Dw==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2bbfb-21eb-7211-8b1e-ce3e27dc4408","version":4,"type":"decided","at":"2026-12-28T09:28:48.543Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"045deeec87e0fb1d83d49cb4e386756bae8ff4c210f0131c4d67742e3c5327bb"}', 'cd3bd1f239ea111b17edc3edb2c37eac7e828ce0734d44d37bb2f960c05b91f7', 'c0a25a29aff8821e6c1e45796c3cfc7fee8281cee88e3a25451088463303e22d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', 1, '2026-12-28 09:28:54.827+00', 138, '970', 'requested', '{"type":"requested","actor":"user:late","channel":"api","address":"127.0.0.1","key":null,"salt":"oJ9Ixv3LbnC97+TwSDaRxg==","event":{"id":"01a2bbfb-3f2b-7b72-94c3-b952d9655783","request":{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-28T09:28:57.827Z","autoApproval":null}}', '{"approvalId":"01a2bbfb-3f2b-7b72-94c3-b952d9655783","version":1,"type":"requested","at":"2026-12-28T09:28:54.827Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"aa24f3709c09c1c0a828d835f5e333f332bfe51ae7a4ce9c39950da50113c016"}', '0000000000000000000000000000000000000000000000000000000000000000', '76992c22815c820da038547986625c446e5a70e75ef25af50c75a7899ca58e4a', NULL);


--
-- Data for Name: approval_intents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_intents VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', '2026-12-28 09:28:54.834+00', 1, 23, 1, 'requested', '{in-app}', '{user:nobody}');


--
-- Data for Name: approval_notifications; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_notifications VALUES ('a5bb5225-089f-8440-830a-17bce85bc80b', '01a2bbfb-1e9c-71ee-b351-3bc095af97fe', 1, 3, 0, '2026-12-28 09:28:46.534+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.558Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.670398+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7157266d-21c3-8a85-a88f-8b771e231d58', '01a2bbfb-1eee-7d29-8996-c598eede9da8', 1, 0, 10, '2026-12-28 09:28:46.579+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c7fc45bb-1f4c-8c06-b30b-b9a1c0b3cdd3', '01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 1, 1, 1, '2026-12-28 09:28:46.651+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('53ba650a-58fd-8efd-9e07-e773d2c69fbb', '01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 3, 1, 1, '2026-12-28 09:28:46.678+00', 'decided', 'user:dave', 'in-app', 'user:dave', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9eb99df9-3dda-8780-bc42-3d285deae619', '01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 3, 1, 1, '2026-12-28 09:28:46.678+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8548afd4-8117-8f03-856c-2a95e5000074', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 1, 1, 28, '2026-12-28 09:28:46.76+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e927d376-9926-8709-b29e-9531ecc7c272', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 1, 1, 28, '2026-12-28 09:28:46.76+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e3021849-6f58-8136-a7fd-8548d2a38e42', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 2, 1, 28, '2026-12-28 09:28:46.802+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('63b43341-b397-8fb3-9b44-c0db94a31133', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, 1, 28, '2026-12-28 09:28:46.817+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9b69d5ea-2aad-8d2b-89a3-47d57ef79a21', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, 1, 28, '2026-12-28 09:28:46.817+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f145e03c-3094-890d-8270-9782fabb03ed', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, 1, 28, '2026-12-28 09:28:46.817+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fac3fd27-2e03-82e9-a53d-c831053ddb54', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, 1, 28, '2026-12-28 09:28:46.817+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4a27b12c-019e-88b2-bb8c-d88ab665c610', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 4, 1, 28, '2026-12-28 09:28:46.817+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3eec794d-82a3-8986-a5cd-597ed4e98226', '01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 5, 1, 28, '2026-12-28 09:28:46.861+00', 'commented', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.885Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.891642+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f6ff92e2-25ae-8559-9483-a3a5b6b025b5', '01a2bbfb-201c-7374-aff8-9a9d483972c1', 3, 1, 7, '2026-12-28 09:28:46.898+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ed1960ad-25d7-854a-bc31-90a619bc393a', '01a2bbfb-201c-7374-aff8-9a9d483972c1', 3, 1, 7, '2026-12-28 09:28:46.898+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4b2e783f-fb2b-8e3c-b380-98a57a410ad6', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 1, 1, 26, '2026-12-28 09:28:46.908+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2200b109-ee02-883e-9ac2-ed31c05aee27', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 1, 1, 26, '2026-12-28 09:28:46.908+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('990144ef-c35b-863f-99f7-f8f73a83c206', '01a2bbfb-201c-7374-aff8-9a9d483972c1', 1, 1, 7, '2026-12-28 09:28:46.88+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.885Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.891642+00', NULL, '2026-12-28 09:28:47.009603+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f9a7a585-5f60-8a3c-a7f2-16add52b47ad', '01a2bbfb-1eee-7d29-8996-c598eede9da8', 1, 0, 10, '2026-12-28 09:28:46.579+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', '2026-12-28 09:28:53.706167+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b7d3d87f-dfc6-839a-af9b-e51c240db770', '01a2bbfb-1efb-7eea-ab7b-caf6edda1953', 1, 1, 3, '2026-12-28 09:28:46.594+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:46.874531+00', '2026-12-28 09:28:53.706253+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('49a15b19-fdab-8c14-9e0d-3ae1512cd06b', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 2, 1, 26, '2026-12-28 09:28:46.918+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('db2f8c95-8a88-8a06-bfb9-b838c7b9a0f7', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, 1, 26, '2026-12-28 09:28:46.926+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('aa892bcc-8314-8b5c-b39d-931a754afcd2', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, 1, 26, '2026-12-28 09:28:46.926+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5902e77c-57b2-8413-91ca-88c7100dc8ba', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, 1, 26, '2026-12-28 09:28:46.926+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7f0f74b2-52e5-8f71-8907-2744060c9d0e', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, 1, 26, '2026-12-28 09:28:46.926+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a3148b30-e177-8081-bfaa-e7145c1c2c3c', '01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 4, 1, 26, '2026-12-28 09:28:46.926+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bbba01c3-aea1-8656-a723-02fd580d8d7b', '01a2bbfb-2056-79b2-aa36-463f52dc4462', 1, 1, 16, '2026-12-28 09:28:46.937+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1b5cc8ed-0725-89b8-9324-45d6774a375a', '01a2bbfb-2056-79b2-aa36-463f52dc4462', 2, 1, 16, '2026-12-28 09:28:46.949+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('aabb993e-3659-84cb-a8eb-d3927c196b31', '01a2bbfb-2056-79b2-aa36-463f52dc4462', 3, 1, 16, '2026-12-28 09:28:46.963+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('52e65cd6-e682-846a-83d5-db806f983af8', '01a2bbfb-207d-7a02-bb8f-600151ec13c2', 1, 1, 18, '2026-12-28 09:28:46.976+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b96e2364-546c-817c-a005-855fed4e035a', '01a2bbfb-207d-7a02-bb8f-600151ec13c2', 2, 1, 18, '2026-12-28 09:28:46.984+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0d48a020-03c9-8ab7-97b7-6bfe5c1b2824', '01a2bbfb-207d-7a02-bb8f-600151ec13c2', 3, 1, 18, '2026-12-28 09:28:46.99+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('332123cd-ade2-8b9d-8f7e-f4bd268b1c3a', '01a2bbfb-207d-7a02-bb8f-600151ec13c2', 4, 1, 18, '2026-12-28 09:28:46.996+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('593e109f-debf-8891-8272-51ebee500109', '01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 1, 1, 15, '2026-12-28 09:28:47.01+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e97b971e-0d5c-8844-be68-1c814ad92bb3', '01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 2, 1, 15, '2026-12-28 09:28:47.04+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1e89d16f-d96b-81fa-815c-154818bd64e0', '01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 2, 1, 15, '2026-12-28 09:28:47.04+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('333e6dd6-3e8b-80b8-bff4-226c80ded907', '01a2bbfb-20ca-7149-8779-bc25d4a006bc', 1, 1, 14, '2026-12-28 09:28:47.054+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('814a6e78-83d3-8524-9da3-57dd2fac251f', '01a2bbfb-25b8-7d0f-bde7-81266113ca95', 1, 1, 21, '2026-12-28 09:28:48.315+00', 'requested', 'group:local-team', 'in-app', 'group:local-team', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('02425f34-b0f8-8952-9687-3e53f4ee8012', '01a2bbfb-2056-79b2-aa36-463f52dc4462', 1, 1, 16, '2026-12-28 09:28:46.937+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', '2026-12-28 09:28:53.70627+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5bb99948-dcfe-8077-9c11-1f7fa92c1c98', '01a2bbfb-207d-7a02-bb8f-600151ec13c2', 1, 1, 18, '2026-12-28 09:28:46.976+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:46.997Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.009603+00', '2026-12-28 09:28:53.706286+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('276b354d-e7b3-880a-90b6-55daa46f4180', '01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 1, 1, 15, '2026-12-28 09:28:47.01+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', '2026-12-28 09:28:53.706296+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ebc15bb4-f0c0-8798-a151-97f4b55ce317', '01a2bbfb-20ca-7149-8779-bc25d4a006bc', 2, 1, 14, '2026-12-28 09:28:47.061+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bcf196f1-25bb-8187-be11-8e61dd5d2b62', '01a2bbfb-20ca-7149-8779-bc25d4a006bc', 2, 1, 14, '2026-12-28 09:28:47.061+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2ae37af6-6cec-8d00-ae5b-55a95afda0b3', '01a2bbfb-20ca-7149-8779-bc25d4a006bc', 3, 1, 14, '2026-12-28 09:28:47.071+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0dbaf643-238a-813e-bc3f-887172045237', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 1, 1, 17, '2026-12-28 09:28:47.079+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c81f5226-5300-87c4-9669-757548d983db', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 2, 1, 17, '2026-12-28 09:28:47.093+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7bf8d184-542d-813b-a6ab-a4b1349ea40a', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 2, 1, 17, '2026-12-28 09:28:47.093+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c108752a-dc59-8955-a4f1-3a44be9e9710', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 3, 1, 17, '2026-12-28 09:28:47.116+00', 'delegationRevoked', 'user:dave', 'in-app', 'user:dave', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('115eb71f-c6a5-8252-938b-0c250c7a5c6a', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 3, 1, 17, '2026-12-28 09:28:47.116+00', 'delegationRevoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4664895a-5072-8f48-ad91-2651c5e9688c', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 4, 1, 17, '2026-12-28 09:28:47.128+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1edcc30c-5ce1-81e8-9842-0ddbf56c291a', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 1, 1, 25, '2026-12-28 09:28:47.137+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3118e2ec-e09f-8ed5-8172-1d145c0f8b2c', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 2, 1, 25, '2026-12-28 09:28:47.146+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('11bacbbd-ec50-8dbd-b807-5b9db20167d6', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 2, 1, 25, '2026-12-28 09:28:47.146+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e2651bd-ff87-8fcc-a124-8ef0681c53fc', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 3, 1, 25, '2026-12-28 09:28:47.154+00', 'delegated', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6542fb9f-64dd-8b3a-994b-2303f2dbd4df', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 3, 1, 25, '2026-12-28 09:28:47.154+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('772bc874-479a-83da-a9cc-d273d670a5a0', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 4, 1, 25, '2026-12-28 09:28:47.162+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bf678de9-40fc-8fa9-b8ee-84256f579320', '01a2bbfb-213f-7e53-9803-46269b00dc50', 1, 1, 0, '2026-12-28 09:28:47.174+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('512ec5ad-410a-8369-86cd-7d76a26297fe', '01a2bbfb-213f-7e53-9803-46269b00dc50', 2, 1, 0, '2026-12-28 09:28:47.188+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('303e94d5-dacf-8029-bf62-62ef9993e596', '01a2bbfb-213f-7e53-9803-46269b00dc50', 3, 1, 0, '2026-12-28 09:28:47.202+00', 'commented', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7ea85658-311c-89ab-9acd-b0e61b1720b9', '01a2bbfb-20ca-7149-8779-bc25d4a006bc', 1, 1, 14, '2026-12-28 09:28:47.054+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', '2026-12-28 09:28:53.706307+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1b59f164-f238-8ec8-aafe-b2b2043b70a7', '01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 1, 1, 17, '2026-12-28 09:28:47.079+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.098Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.115837+00', '2026-12-28 09:28:53.706323+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3c6ce1ac-2beb-8aa1-84fe-be9447f59c35', '01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 1, 1, 25, '2026-12-28 09:28:47.137+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', '2026-12-28 09:28:53.706333+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('502512b8-3ba4-82b1-a5a2-26463c8493c7', '01a2bbfb-213f-7e53-9803-46269b00dc50', 4, 1, 0, '2026-12-28 09:28:47.211+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.226Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.234993+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cdfa966b-b88f-831a-b8e1-118760a684de', '01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 1, 1, 16, '2026-12-28 09:28:47.238+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('820661e0-da35-8aeb-b609-5e599f8625a3', '01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 2, 1, 16, '2026-12-28 09:28:47.254+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e063937-7006-813d-a62d-43d3868c95ec', '01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 3, 1, 16, '2026-12-28 09:28:47.254+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('65111916-d4d0-86f5-a8a4-8f0dbee1d536', '01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 3, 1, 16, '2026-12-28 09:28:47.254+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6bbd09a7-7b79-8309-8c6b-7363ae9a9c47', '01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 3, 1, 16, '2026-12-28 09:28:47.254+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('bca0eaaf-feb2-8870-87f7-564d2d66e6db', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 1, 1, 12, '2026-12-28 09:28:47.271+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4bd21b0a-992c-8ba1-9c7e-abd420648e42', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 2, 1, 12, '2026-12-28 09:28:47.283+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('124336a8-405f-8517-97ae-0d3737886a18', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 3, 1, 12, '2026-12-28 09:28:47.283+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('506aba86-006f-8f75-b819-3a29b52414c1', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 3, 1, 12, '2026-12-28 09:28:47.283+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cc34a392-b3c6-863d-82e5-884a93d40c4c', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 3, 1, 12, '2026-12-28 09:28:47.283+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('60cc2986-8981-83b7-832c-ef6e59912a82', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 4, 1, 12, '2026-12-28 09:28:47.298+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ca63617b-f6ad-8237-8c73-1f846d29fd31', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6cf296d8-a66a-8c7a-9cbb-4eae7f4bedcb', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b220895b-1d2c-8425-8997-59d9a6cfe125', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('51fa2304-eb03-8358-90d8-1fc12406182d', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8587b4d6-f3dd-8edb-b4f2-50c12dbc03b3', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('557e0172-9ea2-8ca6-82d2-fe9bf53afc9b', '01a2bbfb-21d4-76ca-a0d3-7c2226939050', 1, 1, 14, '2026-12-28 09:28:47.322+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.358Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.363226+00', NULL, '2026-12-28 09:28:47.842063+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ca129b77-25ea-8371-8d2a-82236fb94f85', '01a2bbfb-21e0-7e3a-890d-942dce504cae', 1, 1, 10, '2026-12-28 09:28:47.33+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.358Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.363226+00', NULL, '2026-12-28 09:28:47.842063+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e8ef363-c570-8e23-ac92-4097e34d6bc2', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 1, 1, 16, '2026-12-28 09:28:47.361+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, '2026-12-28 09:28:48.552784+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ca55b3ee-fc59-8673-bc96-f5f37e5299a4', '01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 6, 1, 12, '2026-12-28 09:28:47.308+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.312Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.31845+00', '2026-12-28 09:28:53.706345+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('86970536-a863-8a9e-9560-ada8b47a4fd6', '01a2bbfb-2207-750f-8cbd-22492e955d2b', 1, 1, 1, '2026-12-28 09:28:47.37+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('244d6839-b0ee-82f2-ba37-2a6468082ea5', '01a2bbfb-220e-7952-ba53-e94653271107', 1, 1, 9, '2026-12-28 09:28:47.377+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('43f9d683-e8cd-894f-a65b-7527740d2d25', '01a2bbfb-220e-7952-ba53-e94653271107', 1, 1, 9, '2026-12-28 09:28:47.377+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c38e916e-a1e2-89fe-b40c-590b85609162', '01a2bbfb-220e-7952-ba53-e94653271107', 3, 1, 9, '2026-12-28 09:28:47.384+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f8b9e268-52cc-8d3b-a278-4fcaafef397b', '01a2bbfb-220e-7952-ba53-e94653271107', 3, 1, 9, '2026-12-28 09:28:47.384+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b5bfff8d-68e1-8e2e-a22c-02835d68d023', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 1, 1, 6, '2026-12-28 09:28:47.391+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('62b5675b-013c-842f-bf37-89e993757972', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 2, 1, 6, '2026-12-28 09:28:47.4+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fa1b408a-5033-8161-897f-f61dc440aa1d', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 3, 1, 6, '2026-12-28 09:28:47.4+00', 'escalated', 'user:dave', 'in-app', 'user:dave', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b2cc3a90-f83f-8d68-bd45-d20611b2f52f', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 3, 1, 6, '2026-12-28 09:28:47.4+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2c698651-938a-8b2c-8551-3a5a3cb2cd1f', '01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', 2, 1, 7, '2026-12-28 09:28:47.428+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a529b311-c61f-8102-be9b-4b6f21f44e2a', '01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 1, 1, 16, '2026-12-28 09:28:47.436+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7c8ff328-8a12-87a1-9f0b-6427a91266b1', '01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 2, 1, 16, '2026-12-28 09:28:47.443+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1367dfed-c6c2-8890-954a-08b593b18fb8', '01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 2, 1, 16, '2026-12-28 09:28:47.443+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('8d2f702c-da62-8e41-80a4-e54650c3cadb', '01a2bbfb-2258-7e90-aa86-6282bbb978cc', 1, 1, 24, '2026-12-28 09:28:47.452+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('221eef6e-b14e-83f6-a38d-135f4d996cb8', '01a2bbfb-2258-7e90-aa86-6282bbb978cc', 2, 1, 24, '2026-12-28 09:28:47.466+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c8487692-7f59-80bb-9f43-1c0aae1faac7', '01a2bbfb-2258-7e90-aa86-6282bbb978cc', 2, 1, 24, '2026-12-28 09:28:47.466+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7343d0bf-6154-8c00-852c-9e2aaaae02c6', '01a2bbfb-2270-7f73-b783-c41d2e284910', 1, 1, 14, '2026-12-28 09:28:47.475+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5d599150-bc4d-873d-a9c5-433780ad0aba', '01a2bbfb-2270-7f73-b783-c41d2e284910', 2, 1, 14, '2026-12-28 09:28:47.483+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cd5e0256-727f-800f-b990-1bac05305e0d', '01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', 1, 1, 7, '2026-12-28 09:28:47.406+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.420Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.423764+00', NULL, '2026-12-28 09:28:47.53896+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('536f543f-9195-8d93-bf46-b4abb5441e5e', '01a2bbfb-220e-7952-ba53-e94653271107', 3, 1, 9, '2026-12-28 09:28:47.384+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', '2026-12-28 09:28:53.706356+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('55e5f500-17cb-8615-b770-e2c8679f04fe', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 1, 1, 6, '2026-12-28 09:28:47.391+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', '2026-12-28 09:28:53.706378+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('774120ea-a6d9-8a3f-b852-4ee84a04662b', '01a2bbfb-221c-7e2f-b76c-6bf696841776', 3, 1, 6, '2026-12-28 09:28:47.4+00', 'escalated', 'group:security', 'in-app', 'group:security', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.403Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.414971+00', '2026-12-28 09:28:53.706388+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9751b1ff-31be-8bb1-a953-82d8c5a75cc0', '01a2bbfb-2270-7f73-b783-c41d2e284910', 2, 1, 14, '2026-12-28 09:28:47.483+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('980d909b-919e-8558-a1f3-49951d3a01b8', '01a2bbfb-2282-75be-9294-e92d14388d37', 2, 1, 1, '2026-12-28 09:28:47.507+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b326a08f-22ae-807a-af98-53f1b8a1be08', '01a2bbfb-2299-79c5-99e9-717e01f1304b', 1, 1, 3, '2026-12-28 09:28:47.516+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.528Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.53896+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2e620f34-a6af-88e9-a583-efc1fef8cf0c', '01a2bbfb-22a1-7100-a679-3c5f0f988f56', 3, 1, 4, '2026-12-28 09:28:47.532+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2aa1fe3a-bcea-893f-8ad4-d22ac4578c8e', '01a2bbfb-22b8-7d57-b040-baab8299a003', 1, 1, 13, '2026-12-28 09:28:47.549+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('0df5a0ff-a576-8c87-8c26-e1a320228ad1', '01a2bbfb-22b8-7d57-b040-baab8299a003', 1, 1, 13, '2026-12-28 09:28:47.549+00', 'requested', 'user:list@example.com', 'in-app', 'user:list@example.com', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c2f41f96-cd4a-8a4e-b09d-c396695d2d64', '01a2bbfb-22b8-7d57-b040-baab8299a003', 2, 1, 13, '2026-12-28 09:28:47.561+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('71ae03b9-6fd6-8951-9309-d6774ca590f8', '01a2bbfb-22cf-7097-83b5-a50e78676431', 1, 1, 29, '2026-12-28 09:28:47.573+00', 'requested', 'user:away@example.com', 'in-app', 'user:away@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('abbfeb51-c33a-8c06-8b8b-46b2ae88cd40', '01a2bbfb-22cf-7097-83b5-a50e78676431', 2, 1, 29, '2026-12-28 09:28:47.573+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('9b63b5dd-7e11-8091-8f86-45638b266763', '01a2bbfb-22cf-7097-83b5-a50e78676431', 2, 1, 29, '2026-12-28 09:28:47.573+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('db4b4465-0539-818e-b2fc-ee1c0c7ac5ab', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 1, 1, 0, '2026-12-28 09:28:47.581+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4fccb56d-4232-8184-8039-7019c689f361', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 1, 1, 0, '2026-12-28 09:28:47.581+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('800472c0-4d25-8961-80ea-eaed773a12f2', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 2, 1, 0, '2026-12-28 09:28:47.587+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7c50f6e2-f4d1-8d40-896e-709650eb81df', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, 1, 0, '2026-12-28 09:28:47.595+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ea75962c-abda-81be-b99d-65a282feb1c6', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, 1, 0, '2026-12-28 09:28:47.595+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2d9eb49b-a6d0-8f6a-9322-65b6b4ce314b', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, 1, 0, '2026-12-28 09:28:47.595+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c1c8e78e-2554-8e3d-9d15-702277009b39', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, 1, 0, '2026-12-28 09:28:47.595+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f4a7580f-427a-80f0-9a5d-f8e3b3d10c1d', '01a2bbfb-22da-7e68-a567-162ecd1349b6', 4, 1, 0, '2026-12-28 09:28:47.595+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6ef58ea3-f266-8d33-893d-4155113012f7', '01a2bbfb-22f1-75ff-849b-e2e2e9370954', 1, 1, 18, '2026-12-28 09:28:47.604+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('98bb2c71-4e0d-87d6-8fab-ff23c10a0bb7', '01a2bbfb-22f1-75ff-849b-e2e2e9370954', 3, 1, 18, '2026-12-28 09:28:47.61+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('cdbc7798-80cd-8919-a525-907f58458ec4', '01a2bbfb-22f1-75ff-849b-e2e2e9370954', 1, 1, 18, '2026-12-28 09:28:47.604+00', 'requested', 'callback:ok', 'webhook', 'ok', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.708Z", "code": 204, "error": null, "status": "Sent", "durationMs": 138}]', '2026-12-28 09:28:47.951452+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('58ea8439-40b5-8932-a2ed-6ba0589abe59', '01a2bbfb-22f1-75ff-849b-e2e2e9370954', 3, 1, 18, '2026-12-28 09:28:47.61+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.615Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.629213+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6e2756df-3cbb-8f0d-9a63-9caad2bfb455', '01a2bbfb-22ff-7175-a29e-bdac1dbde042', 1, 1, 20, '2026-12-28 09:28:47.619+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f62ca6d2-33a7-8b37-bf8b-7b3c02d1f87d', '01a2bbfb-22ff-7175-a29e-bdac1dbde042', 3, 1, 20, '2026-12-28 09:28:47.631+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.770Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.774824+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e69b209c-bd9f-8070-be21-9db568bc8db1', '01a2bbfb-22ff-7175-a29e-bdac1dbde042', 3, 1, 20, '2026-12-28 09:28:47.631+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.770Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.774824+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('77edc5cd-cad6-89b5-87c6-54a2337595c7', '01a2bbfb-21d4-76ca-a0d3-7c2226939050', 2, 1, 14, '2026-12-28 09:28:47.801+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5a1f923e-d263-8baf-a346-e0277ca43213', '01a2bbfb-21d4-76ca-a0d3-7c2226939050', 2, 1, 14, '2026-12-28 09:28:47.801+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('22934610-7b40-8e45-8d6d-10284c8c88c8', '01a2bbfb-21e0-7e3a-890d-942dce504cae', 2, 1, 10, '2026-12-28 09:28:47.801+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e7c021d7-fc64-8546-856a-05662495ee54', '01a2bbfb-21e0-7e3a-890d-942dce504cae', 2, 1, 10, '2026-12-28 09:28:47.801+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4d806cb5-0b50-8c34-bac0-bcd32b4fa960', '01a2bbfb-2207-750f-8cbd-22492e955d2b', 2, 1, 1, '2026-12-28 09:28:47.68+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('141b8fb6-155e-8a5f-94fb-4e80184c8343', '01a2bbfb-2317-7d54-9bb3-01af66c1b846', 3, 1, 14, '2026-12-28 09:28:47.801+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2b4f569e-7aab-8c99-b288-08e01e5cc69d', '01a2bbfb-2317-7d54-9bb3-01af66c1b846', 3, 1, 14, '2026-12-28 09:28:47.801+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('158bb6f2-db39-8a41-bdf1-00222cfd5531', '01a2bbfb-2317-7d54-9bb3-01af66c1b846', 3, 1, 14, '2026-12-28 09:28:47.801+00', 'decided', 'callback:busy', 'webhook', 'busy', 'approval-decided', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-28 09:28:47.842063+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c13d6996-55ab-86b4-ae26-18300bad6ed6', '01a2bbfb-2317-7d54-9bb3-01af66c1b846', 1, 1, 14, '2026-12-28 09:28:47.672+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.770Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.774824+00', NULL, '2026-12-28 09:28:47.842063+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('03c9f358-2e95-8941-ada6-2054cc7f7da9', '01a2bbfb-22ff-7175-a29e-bdac1dbde042', 1, 1, 20, '2026-12-28 09:28:47.619+00', 'requested', 'callback:gone', 'webhook', 'gone', 'approval-requested', '{}', false, false, NULL, 'failed', 1, 0, NULL, NULL, NULL, false, NULL, NULL, 'The endpoint no longer exists (410).', '[{"at": "2026-12-28T09:28:47.813Z", "code": 410, "error": "The endpoint no longer exists (410).", "status": "Failed", "durationMs": 17}]', NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1a68584b-47d9-83e0-bd8a-195585913eda', '01a2bbfb-2317-7d54-9bb3-01af66c1b846', 1, 1, 14, '2026-12-28 09:28:47.672+00', 'requested', 'callback:busy', 'webhook', 'busy', 'approval-requested', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-28 09:34:22.951318+00', NULL, NULL, false, NULL, NULL, 'The endpoint is busy (503).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7c1955c1-1c34-8fe7-98b8-a39743a42406', '01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 1, 1, 28, '2026-12-28 09:28:47.844+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f4b77635-1d84-82ec-9a7e-b95e100ba042', '01a2bbfb-22ff-7175-a29e-bdac1dbde042', 3, 1, 20, '2026-12-28 09:28:47.631+00', 'decided', 'callback:gone', 'webhook', 'gone', 'approval-decided', '{}', false, false, NULL, 'failed', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The destination is disabled: The endpoint no longer exists (410).', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c661c2bd-967e-8616-bec8-430e35388ae1', '01a2bbfb-22f1-75ff-849b-e2e2e9370954', 3, 1, 18, '2026-12-28 09:28:47.61+00', 'decided', 'callback:ok', 'webhook', 'ok', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.003Z", "code": 204, "error": null, "status": "Sent", "durationMs": 13}]', '2026-12-28 09:28:48.020184+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f3818efa-5616-8cc0-b811-3d353df66d07', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 2, 1, 16, '2026-12-28 09:28:47.667+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.770Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.774824+00', NULL, '2026-12-28 09:28:48.552784+00', NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('3b239b9f-a675-88f5-ab16-a3c6ede716a2', '01a2bbfb-2207-750f-8cbd-22492e955d2b', 2, 1, 1, '2026-12-28 09:28:47.68+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.828Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.842063+00', '2026-12-28 09:28:53.706399+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4bd8bc4f-79b7-8f11-9c9a-3419ce5df3c4', '01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 1, 1, 28, '2026-12-28 09:28:47.844+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.956Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.9791+00', '2026-12-28 09:28:53.706409+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00389842-fe81-8826-8bec-221ade138815', '01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 2, 1, 28, '2026-12-28 09:28:47.933+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.956Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.9791+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fee11f86-f1cd-805a-871d-a30f826cd85b', '01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 1, 1, 0, '2026-12-28 09:28:47.969+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('56f8c2cd-095e-8508-b909-e352af15bb70', '01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 3, 1, 0, '2026-12-28 09:28:47.983+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.997Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.005356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fc927511-c0d7-823a-aa7e-698e3939f6f6', '01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 3, 1, 0, '2026-12-28 09:28:47.983+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.997Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.005356+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('beee0595-582f-8f20-b9a5-2f7daf6db03e', '01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 1, 1, 11, '2026-12-28 09:28:48.056+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b0dd6676-ee07-8538-92c4-2243f4b8bfe2', '01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 3, 1, 11, '2026-12-28 09:28:48.073+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.116Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.123837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('ef2b397b-9768-83c5-9aae-d965eca09af0', '01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 3, 1, 11, '2026-12-28 09:28:48.073+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.116Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.123837+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('a4f5b85c-6c9f-8e8d-a569-29e7a9de0245', '01a2bbfb-24d6-702e-b044-45d00c2fae0b', 2, 1, 5, '2026-12-28 09:28:48.145+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.168Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.172887+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b847771c-1ea2-8bad-8375-f539c1e6548f', '01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 2, 1, 25, '2026-12-28 09:28:48.166+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.229Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.23621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6cbe4400-03f6-8926-b546-78db59e808e9', '01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 3, 1, 25, '2026-12-28 09:28:48.19+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.229Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.23621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('37a7db7d-bf03-82e9-84aa-5c779cdcb797', '01a2bbfb-2544-77ca-b882-1001b1170863', 1, 1, 17, '2026-12-28 09:28:48.199+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('c71647f0-0d33-8987-ad0f-cb1df28924d5', '01a2bbfb-2544-77ca-b882-1001b1170863', 3, 1, 17, '2026-12-28 09:28:48.205+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.229Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.23621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('d2e32374-980a-8341-94dc-8ccce7fe01d2', '01a2bbfb-2544-77ca-b882-1001b1170863', 3, 1, 17, '2026-12-28 09:28:48.205+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.229Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.23621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fb55b5b0-fc89-8b67-ad8a-29596088ea84', '01a2bbfb-2544-77ca-b882-1001b1170863', 5, 1, 17, '2026-12-28 09:28:48.217+00', 'revoked', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.229Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.23621+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('404a8f45-608d-829b-8434-54fee4b4e04d', '01a2bbfb-2563-7ccb-89a3-2052753adf21', 2, 1, 1, '2026-12-28 09:28:48.23+00', 'decided', 'user:agent', 'in-app', 'user:agent', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('50b18b0d-c4fb-809d-8feb-cbb9b29f30b5', '01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 1, 1, 3, '2026-12-28 09:28:48.238+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient''s vote is no longer needed.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b8b9db0f-e4b7-8a9d-8e46-91ccb12aebf7', '01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 2, 1, 3, '2026-12-28 09:28:48.244+00', 'voteCast', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e1c87704-fbf1-8634-883a-377b862334f5', '01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 3, 1, 28, '2026-12-28 09:28:47.96+00', 'commented', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-progress', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:47.956Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:47.9791+00', '2026-12-28 09:28:53.706421+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('42c17eb0-8d06-8225-8239-7c8bc6c35092', '01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 3, 1, 3, '2026-12-28 09:28:48.244+00', 'stageOpened', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', '2026-12-28 09:28:53.706431+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7506a8c7-2cc5-8bc8-9346-42eede1ab6f4', '01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 3, 1, 3, '2026-12-28 09:28:48.244+00', 'stageOpened', 'user:agent', 'in-app', 'user:agent', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('b97260de-9bcd-84a3-9698-6abe059ae939', '01a2bbfb-2582-746a-860a-9aeec09cb95c', 1, 1, 22, '2026-12-28 09:28:48.261+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('31f56c06-8166-861f-95b7-a7cbb00f1476', '01a2bbfb-2582-746a-860a-9aeec09cb95c', 3, 1, 22, '2026-12-28 09:28:48.266+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('fc47d38a-df02-8a3c-80b0-da79d698d1ef', '01a2bbfb-2582-746a-860a-9aeec09cb95c', 3, 1, 22, '2026-12-28 09:28:48.266+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('1e8d1ffc-52f0-82f1-afb2-29e7ee1cb240', '01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 1, 1, 1, '2026-12-28 09:28:48.271+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('4c2e2bdc-2306-8380-b3a0-6a4271b9733e', '01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 3, 1, 1, '2026-12-28 09:28:48.276+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('f2dc65f4-644b-8d76-b3e9-e2d6fa8e0979', '01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 3, 1, 1, '2026-12-28 09:28:48.276+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e585dd18-9916-8a29-a635-ce829ae43c00', '01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 4, 1, 1, '2026-12-28 09:28:48.284+00', 'revoked', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.289Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.298508+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('00d8874e-7ee3-8b14-a46b-e8bb6d539bca', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 4, 1, 16, '2026-12-28 09:28:48.545+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.549Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.552784+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('6feb9745-3f91-88be-8d8f-f8960760d2fe', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 4, 1, 16, '2026-12-28 09:28:48.545+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.549Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.552784+00', '2026-12-28 09:28:53.682097+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e3b841a2-dfb1-859d-9e3e-173f36f41395', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 4, 1, 16, '2026-12-28 09:28:48.545+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.549Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.552784+00', '2026-12-28 09:28:53.706441+00', NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('2feca1ef-c940-873b-8c7c-df65b76772df', '01a2bbfb-25b8-7d0f-bde7-81266113ca95', 3, 1, 21, '2026-12-28 09:28:48.332+00', 'decided', 'group:local-team', 'in-app', 'group:local-team', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.370Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.377044+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('378b6b16-ae97-8b23-a296-c1e38e037c01', '01a2bbfb-25b8-7d0f-bde7-81266113ca95', 3, 1, 21, '2026-12-28 09:28:48.332+00', 'decided', 'user:local@example.com', 'in-app', 'user:local@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.370Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.377044+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('7efa8a3c-0104-86d6-a833-b90d945ade50', '01a2bbfb-25b8-7d0f-bde7-81266113ca95', 3, 1, 21, '2026-12-28 09:28:48.332+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.370Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.377044+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('5df09d93-a3c1-8353-9dbc-264c22ba300b', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 3, 1, 16, '2026-12-28 09:28:48.445+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.448Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.451729+00', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.approval_notifications VALUES ('e3994e3a-017f-8a87-aa56-68e7053654d3', '01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 3, 1, 16, '2026-12-28 09:28:48.445+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-28T09:28:48.448Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-28 09:28:48.451729+00', NULL, '2026-12-28 09:28:48.552784+00', NULL, 0, 0, NULL);


--
-- Data for Name: approval_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_requests VALUES ('01a2bbfb-1e9c-71ee-b351-3bc095af97fe', 'user:ann@example.com', 3, false, '2026-12-28 09:28:46.493+00', 'deploy', NULL, NULL, '{"team": "payments", "größe": "10 µm"}', 'Waits 1', '{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '4d9e12361ed0dd041f02fbc93350f5404d5727fff9e0bee8f46f0321f2c4f73f', 0, 0, 'pending', '2026-12-28 09:28:46.493+00', '2035-12-26 09:28:46.493+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"54a5f114-5e4c-425f-952c-a41304a4591f","at":"2026-12-28T09:28:46.493Z"}],"createdAt":"2026-12-28T09:28:46.493Z","updatedAt":"2026-12-28T09:28:46.493Z","headHash":"4d9e12361ed0dd041f02fbc93350f5404d5727fff9e0bee8f46f0321f2c4f73f","deadline":"2035-12-26T09:28:46.493Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-1eee-7d29-8996-c598eede9da8', 'service:ci', 0, false, '2026-12-28 09:28:46.575+00', 'deploy', NULL, NULL, NULL, 'Waits for ever 1', '{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '85ea9b79a3ea9c21f315777bbd08816555c96922e4feeca5a860019d38ac89d2', 0, 0, 'pending', '2026-12-28 09:28:46.575+00', NULL, NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dfd90bc0-a370-4a0c-9b83-bc60ca7495d0","at":"2026-12-28T09:28:46.575Z"}],"createdAt":"2026-12-28T09:28:46.575Z","updatedAt":"2026-12-28T09:28:46.575Z","headHash":"85ea9b79a3ea9c21f315777bbd08816555c96922e4feeca5a860019d38ac89d2","deadline":null,"decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-1efb-7eea-ab7b-caf6edda1953', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.587+00', 'deploy', NULL, NULL, NULL, 'Anybody 1', '{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'b7cc063aca48f4216bf73ac38be7c761e7384a1880a9382891a4a4ce3559848c', 0, 0, 'pending', '2026-12-28 09:28:46.587+00', '2035-12-26 09:28:46.587+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2e7e9ee4-a65b-4de8-a9ca-525a50a38d4b","at":"2026-12-28T09:28:46.587Z"}],"createdAt":"2026-12-28T09:28:46.587Z","updatedAt":"2026-12-28T09:28:46.587Z","headHash":"b7cc063aca48f4216bf73ac38be7c761e7384a1880a9382891a4a4ce3559848c","deadline":"2035-12-26T09:28:46.587Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.648+00', 'deploy', NULL, NULL, NULL, 'Anybody has approved 1', '{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '65b9792b6d672996812e6e5a1eedb8e67f1d7ca5c21166ccc118565b17a4292d', 0, 0, 'approved', '2026-12-28 09:28:46.663+00', NULL, '2026-12-28 09:28:46.663+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[],"channel":"api","at":"2026-12-28T09:28:46.663Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"eca6d4cf-cc03-401c-934f-960318efb4d5","at":"2026-12-28T09:28:46.648Z"},{"id":"8be3efe6-0ffa-417f-b2cb-80986fb37a30","at":"2026-12-28T09:28:46.663Z"}],"createdAt":"2026-12-28T09:28:46.648Z","updatedAt":"2026-12-28T09:28:46.663Z","headHash":"65b9792b6d672996812e6e5a1eedb8e67f1d7ca5c21166ccc118565b17a4292d","deadline":"2035-12-26T09:28:46.648Z","decision":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:46.663Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', 'user:jürgen@example.com', 1, false, '2026-12-28 09:28:46.754+00', 'deploy', NULL, NULL, NULL, 'Approved with inputs 1', '{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"After the decision","channel":"api","at":"2026-12-28T09:28:46.851Z"}]', 5, 'f3858eb04b625f0f7e88f0f4341fe83604128647dd9f98e435c94a19381bca09', 0, 0, 'approved', '2026-12-28 09:28:46.851+00', NULL, '2026-12-28 09:28:46.81+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.767Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.810Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"7e2c6e74-5cf4-4fd5-b8c9-0f744781f9ce","at":"2026-12-28T09:28:46.754Z"},{"id":"bce9d684-0dcd-46a0-ad50-cf356fef9fc7","at":"2026-12-28T09:28:46.767Z"},{"id":"f1d6599d-63df-4e04-bbf9-67e3ec63beb6","at":"2026-12-28T09:28:46.810Z"},{"id":"e60b9704-e97e-4a98-94cd-e42f357a45fe","at":"2026-12-28T09:28:46.851Z"}],"createdAt":"2026-12-28T09:28:46.754Z","updatedAt":"2026-12-28T09:28:46.851Z","headHash":"f3858eb04b625f0f7e88f0f4341fe83604128647dd9f98e435c94a19381bca09","deadline":"2035-12-26T09:28:46.754Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"at":"2026-12-28T09:28:46.810Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.878+00', 'deploy', NULL, NULL, NULL, 'Rejected 1', '{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'b880cb85b12f6b7c8307d9cc1c4bd5dda2b17486e6c1db4f163eb0d20c681626', 0, 0, 'rejected', '2026-12-28 09:28:46.893+00', NULL, '2026-12-28 09:28:46.893+00', 'rejected', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.893Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6887a4cf-0f47-40b6-9820-2b4c31dc5cb5","at":"2026-12-28T09:28:46.878Z"},{"id":"5193896a-b78b-4f56-afa4-e442cfe3c574","at":"2026-12-28T09:28:46.893Z"}],"createdAt":"2026-12-28T09:28:46.878Z","updatedAt":"2026-12-28T09:28:46.893Z","headHash":"b880cb85b12f6b7c8307d9cc1c4bd5dda2b17486e6c1db4f163eb0d20c681626","deadline":"2035-12-26T09:28:46.878Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null,"at":"2026-12-28T09:28:46.893Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.905+00', 'deploy', NULL, NULL, NULL, 'One of two rejections 1', '{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'f837142f145f588a4a65fd93a617897e90ee6fa3f9c8e03572bb11e9aa2e2f4c', 0, 0, 'approved', '2026-12-28 09:28:46.923+00', NULL, '2026-12-28 09:28:46.923+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.915Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.923Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1c44eb7f-2074-4740-8248-0766137f73df","at":"2026-12-28T09:28:46.905Z"},{"id":"6cee735a-4eb8-45c3-8c3e-d7b9da93f26d","at":"2026-12-28T09:28:46.915Z"},{"id":"1120aa33-49a5-4629-a900-0277bce8cfef","at":"2026-12-28T09:28:46.923Z"}],"createdAt":"2026-12-28T09:28:46.905Z","updatedAt":"2026-12-28T09:28:46.923Z","headHash":"f837142f145f588a4a65fd93a617897e90ee6fa3f9c8e03572bb11e9aa2e2f4c","deadline":"2035-12-26T09:28:46.905Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:46.923Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.934+00', 'deploy', NULL, NULL, NULL, 'Vote taken back 1', '{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2feb260de23a126cf6f5439efb6eac646da2f8700114b033698238f00ad84df3', 0, 0, 'pending', '2026-12-28 09:28:46.958+00', '2035-12-26 09:28:46.934+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"17002c46-8e26-4a12-864e-8488b45b331d","at":"2026-12-28T09:28:46.934Z"},{"id":"41730c70-d05a-4ae4-b716-bcbe8e3ec0da","at":"2026-12-28T09:28:46.942Z"},{"id":"e386356a-dc52-4d5b-9bf5-070c582b9579","at":"2026-12-28T09:28:46.958Z"}],"createdAt":"2026-12-28T09:28:46.934Z","updatedAt":"2026-12-28T09:28:46.958Z","headHash":"2feb260de23a126cf6f5439efb6eac646da2f8700114b033698238f00ad84df3","deadline":"2035-12-26T09:28:46.934Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', 'user:ann@example.com', 1, false, '2026-12-28 09:28:46.974+00', 'deploy', NULL, NULL, NULL, 'Voted again 1', '{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '2f8ddfea72f4964b7125aad20af61050cff3f2cf13c7880fa8ef82dd96599834', 0, 0, 'pending', '2026-12-28 09:28:46.993+00', '2035-12-26 09:28:46.974+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:46.993Z"}],"withdrawn":[],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"07399138-37d2-4d7f-9ec6-a9df47ba8821","at":"2026-12-28T09:28:46.974Z"},{"id":"3621d102-ed8f-4731-a273-c8f250d547fc","at":"2026-12-28T09:28:46.980Z"},{"id":"867788e2-ef09-4bdc-bfa0-424d1cec22ba","at":"2026-12-28T09:28:46.988Z"},{"id":"3c74a0d4-40c8-428b-8337-82ef6f100566","at":"2026-12-28T09:28:46.993Z"}],"createdAt":"2026-12-28T09:28:46.974Z","updatedAt":"2026-12-28T09:28:46.993Z","headHash":"2f8ddfea72f4964b7125aad20af61050cff3f2cf13c7880fa8ef82dd96599834","deadline":"2035-12-26T09:28:46.974Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.004+00', 'deploy', NULL, NULL, NULL, 'Delegated 1', '{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'dfb4c655a6cf8b1bd05603dea24f824d7973f1492c228495870fbc4f2fcc0d45', 0, 0, 'pending', '2026-12-28 09:28:47.026+00', '2035-12-26 09:28:47.004+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-28T09:28:47.026Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b7b92113-3f3c-446a-9065-ca6531e2ec50","at":"2026-12-28T09:28:47.004Z"},{"id":"f711396d-5358-44e3-9720-494e8d01c6b3","at":"2026-12-28T09:28:47.026Z"}],"createdAt":"2026-12-28T09:28:47.004Z","updatedAt":"2026-12-28T09:28:47.026Z","headHash":"dfb4c655a6cf8b1bd05603dea24f824d7973f1492c228495870fbc4f2fcc0d45","deadline":"2035-12-26T09:28:47.004Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', 'user:late', 1, false, '2026-12-28 09:28:54.827+00', NULL, NULL, NULL, NULL, 'Overdue', '{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '76992c22815c820da038547986625c446e5a70e75ef25af50c75a7899ca58e4a', 0, 0, 'pending', '2026-12-28 09:28:54.827+00', '2026-12-28 09:28:57.827+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"63ff76b0-4ad5-4810-9187-86e856eb1226","at":"2026-12-28T09:28:54.827Z"}],"createdAt":"2026-12-28T09:28:54.827Z","updatedAt":"2026-12-28T09:28:54.827Z","headHash":"76992c22815c820da038547986625c446e5a70e75ef25af50c75a7899ca58e4a","deadline":"2026-12-28T09:28:57.827Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.05+00', 'deploy', NULL, NULL, NULL, 'Delegate has voted 1', '{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'ffaa37fb3115a52c0294d057bf9f54aaa0708a8dceffe9b143aa6302f0c38af9', 0, 0, 'pending', '2026-12-28 09:28:47.065+00', '2035-12-26 09:28:47.05+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-28T09:28:47.065Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-28T09:28:47.058Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e648edce-701a-4127-9216-74be64629499","at":"2026-12-28T09:28:47.050Z"},{"id":"4a7b3001-4f42-4dac-b302-5c16d02520a0","at":"2026-12-28T09:28:47.058Z"},{"id":"6d70c569-8753-4693-ac77-bd72fed62a0f","at":"2026-12-28T09:28:47.065Z"}],"createdAt":"2026-12-28T09:28:47.050Z","updatedAt":"2026-12-28T09:28:47.065Z","headHash":"ffaa37fb3115a52c0294d057bf9f54aaa0708a8dceffe9b143aa6302f0c38af9","deadline":"2035-12-26T09:28:47.050Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.076+00', 'deploy', NULL, NULL, NULL, 'Delegation ended 1', '{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c915f5c838d73225d64fdc34f297dbfb7762f0113e5a978e496e5ee0c68cd578', 0, 0, 'pending', '2026-12-28 09:28:47.124+00', '2035-12-26 09:28:47.076+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.124Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":[],"at":"2026-12-28T09:28:47.090Z","revokedAt":"2026-12-28T09:28:47.100Z"}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"42644195-4fa7-4cd4-9a0b-b6882a3b3b3c","at":"2026-12-28T09:28:47.076Z"},{"id":"795e1e6f-56af-41d9-95ac-8c6f5deb9da6","at":"2026-12-28T09:28:47.090Z"},{"id":"2a5373b1-7624-4fa6-93c6-6f34b5e08674","at":"2026-12-28T09:28:47.100Z"},{"id":"c8cd0975-728c-4640-b995-41173177d09c","at":"2026-12-28T09:28:47.124Z"}],"createdAt":"2026-12-28T09:28:47.076Z","updatedAt":"2026-12-28T09:28:47.124Z","headHash":"c915f5c838d73225d64fdc34f297dbfb7762f0113e5a978e496e5ee0c68cd578","deadline":"2035-12-26T09:28:47.076Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.134+00', 'deploy', NULL, NULL, NULL, 'Delegated twice 1', '{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'bcb09cc3f5b4c0230643b530a53f309a3262cc01ab5a7fb3c070badb53c9d9df', 0, 0, 'pending', '2026-12-28 09:28:47.158+00', '2035-12-26 09:28:47.134+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-28T09:28:47.158Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"at":"2026-12-28T09:28:47.142Z","revokedAt":null},{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"at":"2026-12-28T09:28:47.151Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"32bdcad1-0351-4d7c-b7d0-7088f4cd8ead","at":"2026-12-28T09:28:47.134Z"},{"id":"100de4cf-7418-480d-a92d-fb6cd2a63d67","at":"2026-12-28T09:28:47.142Z"},{"id":"9784ae1f-b81f-4fa3-bcca-675c1203f36a","at":"2026-12-28T09:28:47.151Z"},{"id":"b7f82c90-453f-4f87-948e-71d8eaca7f8e","at":"2026-12-28T09:28:47.158Z"}],"createdAt":"2026-12-28T09:28:47.134Z","updatedAt":"2026-12-28T09:28:47.158Z","headHash":"bcb09cc3f5b4c0230643b530a53f309a3262cc01ab5a7fb3c070badb53c9d9df","deadline":"2035-12-26T09:28:47.134Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.167+00', 'deploy', NULL, NULL, NULL, 'Discussed 1', '{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Please look","channel":"api","at":"2026-12-28T09:28:47.184Z"},{"by":"user:bob@example.com","text":"Why now?\nSecond line","channel":"api","at":"2026-12-28T09:28:47.199Z"},{"by":"user:ann@example.com","text":"Because ‘of’ it","channel":"api","at":"2026-12-28T09:28:47.209Z"}]', 4, '81d7c84d8c5983a4d5d6d13c675f71619c2e54ebf70f177a2ebb7f4b4e88445b', 0, 0, 'pending', '2026-12-28 09:28:47.209+00', '2035-12-26 09:28:47.167+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"36097dcd-60bc-4673-af70-6ff4b9b3fbe7","at":"2026-12-28T09:28:47.167Z"},{"id":"6440bd76-52ae-4bb8-8dc2-ccd4de9db953","at":"2026-12-28T09:28:47.184Z"},{"id":"ed8cda7c-1821-41b5-826c-1deb27390471","at":"2026-12-28T09:28:47.199Z"},{"id":"30cea12c-0cc9-4a08-bf9b-83a683073574","at":"2026-12-28T09:28:47.209Z"}],"createdAt":"2026-12-28T09:28:47.167Z","updatedAt":"2026-12-28T09:28:47.209Z","headHash":"81d7c84d8c5983a4d5d6d13c675f71619c2e54ebf70f177a2ebb7f4b4e88445b","deadline":"2035-12-26T09:28:47.167Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', 'user:jürgen@example.com', 1, false, '2026-12-28 09:28:47.224+00', 'deploy', NULL, NULL, NULL, 'Second stage is open 1', '{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'f25592c03c75146eb417381dfb031083c4b909080f7c6c0030b198490933c04d', 1, 0, 'pending', '2026-12-28 09:28:47.243+00', '2035-12-26 09:28:47.224+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.243Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"c23d83d4-c7f3-4e8a-a6f6-0a97a70bab15","at":"2026-12-28T09:28:47.224Z"},{"id":"cbd60e86-7c3b-4c24-b779-391c800feaa6","at":"2026-12-28T09:28:47.243Z"}],"createdAt":"2026-12-28T09:28:47.224Z","updatedAt":"2026-12-28T09:28:47.243Z","headHash":"f25592c03c75146eb417381dfb031083c4b909080f7c6c0030b198490933c04d","deadline":"2035-12-26T09:28:47.224Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', 'user:jürgen@example.com', 1, false, '2026-12-28 09:28:47.267+00', 'deploy', NULL, NULL, NULL, 'Both stages approved 1', '{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 6, 'deaeaacd07b326770759be669b88357db0bf5daf303635cd66a970eaf6098e1e', 1, 0, 'approved', '2026-12-28 09:28:47.306+00', NULL, '2026-12-28 09:28:47.306+00', 'approved', 'votes', '{"version":6,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.277Z"},{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.288Z"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.306Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"91dc3213-9d1b-428a-bb54-bf216fbf5f88","at":"2026-12-28T09:28:47.267Z"},{"id":"4703c3dd-34f4-467d-8f21-097ea0140742","at":"2026-12-28T09:28:47.277Z"},{"id":"b87bea4c-5948-4268-b72f-f57a8bdb5608","at":"2026-12-28T09:28:47.288Z"},{"id":"61540517-c28c-408a-8cb6-57fa1469177a","at":"2026-12-28T09:28:47.306Z"}],"createdAt":"2026-12-28T09:28:47.267Z","updatedAt":"2026-12-28T09:28:47.306Z","headHash":"deaeaacd07b326770759be669b88357db0bf5daf303635cd66a970eaf6098e1e","deadline":"2035-12-26T09:28:47.267Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.306Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.339+00', 'deploy', NULL, NULL, NULL, 'Reminded, escalated, timed out 1', '{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c0a25a29aff8821e6c1e45796c3cfc7fee8281cee88e3a25451088463303e22d', 0, 1, 'rejected', '2026-12-28 09:28:48.543+00', NULL, '2026-12-28 09:28:48.543+00', 'rejected', 'timeout', '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":1,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9c8ee886-2e45-4650-8e19-8a6dae27d687","at":"2026-12-28T09:28:47.339Z"}],"createdAt":"2026-12-28T09:28:47.339Z","updatedAt":"2026-12-28T09:28:48.543Z","headHash":"c0a25a29aff8821e6c1e45796c3cfc7fee8281cee88e3a25451088463303e22d","deadline":"2026-12-28T09:28:48.539Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.543Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-21d4-76ca-a0d3-7c2226939050', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.317+00', 'deploy', NULL, NULL, NULL, 'Timed out 1', '{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '8a0465151c4e290bb4ad68542425c353d35239f0a08ba9ccbafde772f2532336', 0, 0, 'rejected', '2026-12-28 09:28:47.791+00', NULL, '2026-12-28 09:28:47.791+00', 'rejected', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"d6f46c1c-aaeb-4937-99b1-3ea0b7d4d43b","at":"2026-12-28T09:28:47.317Z"}],"createdAt":"2026-12-28T09:28:47.317Z","updatedAt":"2026-12-28T09:28:47.791Z","headHash":"8a0465151c4e290bb4ad68542425c353d35239f0a08ba9ccbafde772f2532336","deadline":"2026-12-28T09:28:47.717Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.791Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-21e0-7e3a-890d-942dce504cae', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.328+00', 'deploy', NULL, NULL, NULL, 'Approved by timeout 1', '{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4d371b2543496c260dff1b0c28c2323c388d6f12185a010fb88096b51feb52a0', 0, 0, 'approved', '2026-12-28 09:28:47.792+00', NULL, '2026-12-28 09:28:47.792+00', 'approved', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"0739c47e-f5dc-4d9d-8bb0-317ac2630973","at":"2026-12-28T09:28:47.328Z"}],"createdAt":"2026-12-28T09:28:47.328Z","updatedAt":"2026-12-28T09:28:47.792Z","headHash":"4d371b2543496c260dff1b0c28c2323c388d6f12185a010fb88096b51feb52a0","deadline":"2026-12-28T09:28:47.728Z","decision":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.792Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.374+00', 'deploy', NULL, NULL, NULL, 'Rejected and out of reach 1', '{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '56fe86e4dae587bc910540fef177d1fbae97b4bcb694f2e6b812a8f6df6ca49f', 0, 0, 'rejected', '2026-12-28 09:28:47.382+00', NULL, '2026-12-28 09:28:47.382+00', 'rejected', 'unreachable', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.382Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e21f3eed-4d8d-4bd5-8a66-0baddd481fd2","at":"2026-12-28T09:28:47.374Z"},{"id":"168b551a-e55f-43ed-b264-215e247b9b47","at":"2026-12-28T09:28:47.382Z"}],"createdAt":"2026-12-28T09:28:47.374Z","updatedAt":"2026-12-28T09:28:47.382Z","headHash":"56fe86e4dae587bc910540fef177d1fbae97b4bcb694f2e6b812a8f6df6ca49f","deadline":"2035-12-26T09:28:47.374Z","decision":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.382Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.367+00', 'deploy', NULL, NULL, NULL, 'Escalated by time 1', '{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4668867dc0f177df6a5fbb1e2890132d0f1fa859f8893fa4f3ace5fb245a413e', 0, 1, 'pending', '2026-12-28 09:28:47.671+00', '2035-12-26 09:28:47.367+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"26b0adca-cdd9-41e1-9313-59d84fbd3bd5","at":"2026-12-28T09:28:47.367Z"}],"createdAt":"2026-12-28T09:28:47.367Z","updatedAt":"2026-12-28T09:28:47.671Z","headHash":"4668867dc0f177df6a5fbb1e2890132d0f1fa859f8893fa4f3ace5fb245a413e","deadline":"2035-12-26T09:28:47.367Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.388+00', 'deploy', NULL, NULL, NULL, 'Escalated because out of reach 1', '{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '24f47a10a3bd1480f3666ab112ca7e4bd8865ef2502c62dd82447f5f04a3fa25', 0, 1, 'pending', '2026-12-28 09:28:47.394+00', '2035-12-26 09:28:47.388+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.394Z"}],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"8ce86a0d-e932-42a4-88e8-effddb52d4b9","at":"2026-12-28T09:28:47.388Z"},{"id":"a79ffc0e-8ddf-4967-a5de-7185ab220fca","at":"2026-12-28T09:28:47.394Z"}],"createdAt":"2026-12-28T09:28:47.388Z","updatedAt":"2026-12-28T09:28:47.394Z","headHash":"24f47a10a3bd1480f3666ab112ca7e4bd8865ef2502c62dd82447f5f04a3fa25","deadline":"2035-12-26T09:28:47.388Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.404+00', 'deploy', NULL, NULL, NULL, 'Withdrawn 1', '{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '6716d64e22426b631e44918df66ad664f8db2353dc154a96c7416e788aee0352', 0, 0, 'cancelled', '2026-12-28 09:28:47.423+00', NULL, '2026-12-28 09:28:47.423+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3820c425-0612-40dd-a829-dfd0876e9812","at":"2026-12-28T09:28:47.404Z"},{"id":"d13856c7-5250-4fe1-a13d-16497063b36c","at":"2026-12-28T09:28:47.423Z"}],"createdAt":"2026-12-28T09:28:47.404Z","updatedAt":"2026-12-28T09:28:47.423Z","headHash":"6716d64e22426b631e44918df66ad664f8db2353dc154a96c7416e788aee0352","deadline":"2035-12-26T09:28:47.404Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null,"at":"2026-12-28T09:28:47.423Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', 'service:ci', 1, false, '2026-12-28 09:28:47.434+00', 'deploy', NULL, NULL, NULL, 'Stopped by an operator 1', '{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'c3af76ef30ca5606f032c4c9a758086e2fea48807e2bac6ead99b281f6c3814b', 0, 0, 'cancelled', '2026-12-28 09:28:47.441+00', NULL, '2026-12-28 09:28:47.441+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6035586c-8905-485d-8852-d851cf199dbc","at":"2026-12-28T09:28:47.434Z"},{"id":"31623aa2-029d-4b35-be41-9cdeba7ffbed","at":"2026-12-28T09:28:47.441Z"}],"createdAt":"2026-12-28T09:28:47.434Z","updatedAt":"2026-12-28T09:28:47.441Z","headHash":"c3af76ef30ca5606f032c4c9a758086e2fea48807e2bac6ead99b281f6c3814b","deadline":"2035-12-26T09:28:47.434Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null,"at":"2026-12-28T09:28:47.441Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2258-7e90-aa86-6282bbb978cc', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.448+00', 'deploy', NULL, NULL, NULL, 'Overridden 1', '{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4fac6531435cf0a4108d292a8dd9fd6237f7aebfc6b0452f69446bcb2e1b2bb7', 0, 0, 'approved', '2026-12-28 09:28:47.463+00', NULL, '2026-12-28 09:28:47.463+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"bdcc4574-9793-490d-ac55-b3d2e9a94bb1","at":"2026-12-28T09:28:47.448Z"},{"id":"60b57592-3b47-4fe7-8cf2-628e4278dad1","at":"2026-12-28T09:28:47.463Z"}],"createdAt":"2026-12-28T09:28:47.448Z","updatedAt":"2026-12-28T09:28:47.463Z","headHash":"4fac6531435cf0a4108d292a8dd9fd6237f7aebfc6b0452f69446bcb2e1b2bb7","deadline":"2035-12-26T09:28:47.448Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"at":"2026-12-28T09:28:47.463Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2270-7f73-b783-c41d2e284910', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.472+00', 'deploy', NULL, NULL, NULL, 'Overridden, no 1', '{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'ff75e266a5425418be3351d808ac1a5b4577aaee249336f646de2740577bb291', 0, 0, 'rejected', '2026-12-28 09:28:47.481+00', NULL, '2026-12-28 09:28:47.481+00', 'rejected', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"cf1e65c9-5b6a-4c2d-9503-f3ac757c77a0","at":"2026-12-28T09:28:47.472Z"},{"id":"ea757111-7cdb-4e1c-80e8-f29b85944008","at":"2026-12-28T09:28:47.481Z"}],"createdAt":"2026-12-28T09:28:47.472Z","updatedAt":"2026-12-28T09:28:47.481Z","headHash":"ff75e266a5425418be3351d808ac1a5b4577aaee249336f646de2740577bb291","deadline":"2035-12-26T09:28:47.472Z","decision":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"at":"2026-12-28T09:28:47.481Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2282-75be-9294-e92d14388d37', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.491+00', 'deploy', NULL, NULL, NULL, 'Approved by condition 1', '{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '02656b9ad861aa310084478cd198a50ad497181d3914a2f1c182455bb2436567', 0, 0, 'approved', '2026-12-28 09:28:47.491+00', NULL, '2026-12-28 09:28:47.491+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"baa88a7d-4fd1-4585-a976-a6699f7aa424","at":"2026-12-28T09:28:47.491Z"}],"createdAt":"2026-12-28T09:28:47.491Z","updatedAt":"2026-12-28T09:28:47.491Z","headHash":"02656b9ad861aa310084478cd198a50ad497181d3914a2f1c182455bb2436567","deadline":"2035-12-26T09:28:47.491Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.491Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2299-79c5-99e9-717e01f1304b', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.513+00', 'deploy', NULL, NULL, NULL, 'Condition does not hold 1', '{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'cf824d7fd139a96bef676dc6dabe170b6f5bf57c2cd1a1355a12b8cc13c9b35f', 0, 0, 'pending', '2026-12-28 09:28:47.513+00', '2035-12-26 09:28:47.513+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fa16fec6-2dfb-4a67-825c-e40868245eff","at":"2026-12-28T09:28:47.513Z"}],"createdAt":"2026-12-28T09:28:47.513Z","updatedAt":"2026-12-28T09:28:47.513Z","headHash":"cf824d7fd139a96bef676dc6dabe170b6f5bf57c2cd1a1355a12b8cc13c9b35f","deadline":"2035-12-26T09:28:47.513Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', 'user:ann@example.com', 1, true, '2026-12-28 09:28:47.521+00', 'deploy', NULL, NULL, NULL, 'Own request 1', '{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '01a03a958a98bd4540b822988d3759fd52e8af741e60503a4ed406ca76166184', 0, 0, 'approved', '2026-12-28 09:28:47.529+00', NULL, '2026-12-28 09:28:47.529+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.529Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3e866ef3-70c2-4ef2-8124-64826dd63b1e","at":"2026-12-28T09:28:47.521Z"},{"id":"0e793040-1047-4ef3-8b2d-e2398c43ba20","at":"2026-12-28T09:28:47.529Z"}],"createdAt":"2026-12-28T09:28:47.521Z","updatedAt":"2026-12-28T09:28:47.529Z","headHash":"01a03a958a98bd4540b822988d3759fd52e8af741e60503a4ed406ca76166184","deadline":"2035-12-26T09:28:47.521Z","decision":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.529Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.545+00', 'deploy', NULL, NULL, NULL, 'Somebody was reminded 1', '{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '0be4f9ca9a13b3e97b71c91cb4405592e847f2f097526befc2cdcd3d61521bf9', 0, 0, 'pending', '2026-12-28 09:28:47.556+00', '2035-12-26 09:28:47.545+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"nudges":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":"2026-12-28T09:28:47.556Z","keys":[],"recentCommands":[{"id":"4be718c0-dedf-48d8-8e15-40fe0b190233","at":"2026-12-28T09:28:47.545Z"},{"id":"e4964629-97f7-4041-9c30-ef7e52bf2479","at":"2026-12-28T09:28:47.556Z"}],"createdAt":"2026-12-28T09:28:47.545Z","updatedAt":"2026-12-28T09:28:47.556Z","headHash":"0be4f9ca9a13b3e97b71c91cb4405592e847f2f097526befc2cdcd3d61521bf9","deadline":"2035-12-26T09:28:47.545Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.601+00', 'deploy', NULL, NULL, NULL, 'Told a program 1', '{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"}', NULL, 3, '34919330b22041fa99bb2f6dff2b4d2415a93dfbcd7e0671cfa35458cd96d92b', 0, 0, 'approved', '2026-12-28 09:28:47.607+00', NULL, '2026-12-28 09:28:47.607+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.607Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6aca2de3-bfbb-457c-9820-6fa4a86dd50c","at":"2026-12-28T09:28:47.601Z"},{"id":"b3f4e258-dd97-43d3-bffa-01dcf4637df4","at":"2026-12-28T09:28:47.607Z"}],"createdAt":"2026-12-28T09:28:47.601Z","updatedAt":"2026-12-28T09:28:47.607Z","headHash":"34919330b22041fa99bb2f6dff2b4d2415a93dfbcd7e0671cfa35458cd96d92b","deadline":"2035-12-26T09:28:47.601Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.607Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.567+00', 'deploy', NULL, NULL, NULL, 'Away 1', '{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '3c9389b33a6f6f63fd26a9ce9e09855608bc3017efe5678ebd47dbe155e1fe45', 0, 0, 'pending', '2026-12-28 09:28:47.567+00', '2035-12-26 09:28:47.567+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"at":"2026-12-28T09:28:47.567Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e0b04f4f-1a12-4c8f-aa33-56d235808120","at":"2026-12-28T09:28:47.567Z"}],"createdAt":"2026-12-28T09:28:47.567Z","updatedAt":"2026-12-28T09:28:47.567Z","headHash":"3c9389b33a6f6f63fd26a9ce9e09855608bc3017efe5678ebd47dbe155e1fe45","deadline":"2035-12-26T09:28:47.567Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', 'user:jürgen@example.com', 1, false, '2026-12-28 09:28:47.578+00', 'deploy', NULL, NULL, NULL, 'Long words 1', '{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'c1fe67ada4ebde846348a58b50bd01fcf0b3ca8fc1b8d18928929ea3ef452d11', 0, 0, 'approved', '2026-12-28 09:28:47.592+00', NULL, '2026-12-28 09:28:47.592+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.584Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.592Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4b4d51db-c37c-4c9d-843b-9e85b2b57a41","at":"2026-12-28T09:28:47.578Z"},{"id":"405d7d2d-612d-4219-94ac-6e82174fc21a","at":"2026-12-28T09:28:47.584Z"},{"id":"b2f2af89-8eac-4417-aa04-785a0503dd59","at":"2026-12-28T09:28:47.592Z"}],"createdAt":"2026-12-28T09:28:47.578Z","updatedAt":"2026-12-28T09:28:47.592Z","headHash":"c1fe67ada4ebde846348a58b50bd01fcf0b3ca8fc1b8d18928929ea3ef452d11","deadline":"2035-12-26T09:28:47.578Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.592Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.616+00', 'deploy', NULL, NULL, NULL, 'Program is gone 1', '{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"}', NULL, 3, '06eb8f780bbd93df31307e879acd3a018a162b23979b1278b8740d6a3a71ee5d', 0, 0, 'approved', '2026-12-28 09:28:47.627+00', NULL, '2026-12-28 09:28:47.627+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.627Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"72edd3de-c049-4f5b-ba98-4e35f82c6817","at":"2026-12-28T09:28:47.616Z"},{"id":"d85fe900-4dfd-4297-8e18-81843acea1e9","at":"2026-12-28T09:28:47.627Z"}],"createdAt":"2026-12-28T09:28:47.616Z","updatedAt":"2026-12-28T09:28:47.627Z","headHash":"06eb8f780bbd93df31307e879acd3a018a162b23979b1278b8740d6a3a71ee5d","deadline":"2035-12-26T09:28:47.616Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.627Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.666+00', 'deploy', NULL, NULL, NULL, 'Program has no time 1', '{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"}', NULL, 3, 'a2c52d11f77042b3fe75b6c86344068232d22ab5a719958f0a9b9af411c7122c', 0, 0, 'approved', '2026-12-28 09:28:47.79+00', NULL, '2026-12-28 09:28:47.79+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.790Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"228b858e-cd4d-436c-87d1-dc407e516132","at":"2026-12-28T09:28:47.666Z"},{"id":"7725ccc9-6d38-47cd-b8b0-4fb2615c037d","at":"2026-12-28T09:28:47.790Z"}],"createdAt":"2026-12-28T09:28:47.666Z","updatedAt":"2026-12-28T09:28:47.790Z","headHash":"a2c52d11f77042b3fe75b6c86344068232d22ab5a719958f0a9b9af411c7122c","deadline":"2035-12-26T09:28:47.666Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.790Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.839+00', 'deploy', 'create-1', 'a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf', NULL, 'Repeated 1', '{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Once","channel":"api","at":"2026-12-28T09:28:47.957Z"}]', 3, 'd4df56a43e43d54329319207972654dc993f7b88ec4861cd594878ad2474479b', 0, 0, 'pending', '2026-12-28 09:28:47.957+00', '2035-12-26 09:28:47.839+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.925Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"}],"recentCommands":[{"id":"f6eaea92-5151-4c56-852d-5b526af0bdaa","at":"2026-12-28T09:28:47.839Z"},{"id":"a6e1cde0-8248-41b8-8ad2-eee89993acff","at":"2026-12-28T09:28:47.925Z"},{"id":"0be35f93-dc43-4536-9215-dddb515c78a8","at":"2026-12-28T09:28:47.957Z"}],"createdAt":"2026-12-28T09:28:47.839Z","updatedAt":"2026-12-28T09:28:47.957Z","headHash":"d4df56a43e43d54329319207972654dc993f7b88ec4861cd594878ad2474479b","deadline":"2035-12-26T09:28:47.839Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', 'user:ann@example.com', 1, false, '2026-12-28 09:28:47.966+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:cf72c30777fee3d88995fa393f946601bd490a165b6dcbcaada1c3f99371d7dd","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, '6e33648278cc8a6a85fb11d7e1a35329fbedd64329b07e02dfa80a6f3f3ec441', 0, 0, 'rejected', '2026-12-28 09:28:48.01+00', NULL, '2026-12-28 09:28:47.981+00', 'rejected', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:47.981Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e2506395-2ecb-4bc0-96b9-b114ce41b48e","at":"2026-12-28T09:28:47.966Z"},{"id":"a81b1d39-c1ff-4919-8c97-6efe685da360","at":"2026-12-28T09:28:47.981Z"},{"id":"767622ce-29f9-49d9-8856-11bf78a6a4b5","at":"2026-12-28T09:28:48.010Z"}],"createdAt":"2026-12-28T09:28:47.966Z","updatedAt":"2026-12-28T09:28:48.010Z","headHash":"6e33648278cc8a6a85fb11d7e1a35329fbedd64329b07e02dfa80a6f3f3ec441","deadline":"2035-12-26T09:28:47.966Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:47.981Z"},"erased":true}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', 'user:agent', 1, false, '2026-12-28 09:28:48.053+00', NULL, NULL, NULL, NULL, 'Allowance is active 1', '{"title":"Allowance is active 1","description":null,"context":{"path": "/srv/1", "size": 1},"contextHash":"sha256:212a0ca1c34c42cf91b06a59d2ef0e9b009d6545337b2496481f911ebd2451c4","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 5, '80299e8f9f6efb3ade856314a9eec4a179d76614e8b1edef013ea5118eceba57', 0, 0, 'approved', '2026-12-28 09:28:48.158+00', NULL, '2026-12-28 09:28:48.068+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:48.068Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"316e598b-c7a3-4043-9b47-e723cfc0fdd5","at":"2026-12-28T09:28:48.053Z"},{"id":"0af94bd6-6bc1-408b-a53b-f28dbc6440c3","at":"2026-12-28T09:28:48.068Z"},{"id":"2c6cc415-d789-4f01-ae9a-3481e980628f","at":"2026-12-28T09:28:48.129Z"},{"id":"5e0537a1-2dad-4aae-bc0d-a372d8ffc32c","at":"2026-12-28T09:28:48.158Z"}],"createdAt":"2026-12-28T09:28:48.053Z","updatedAt":"2026-12-28T09:28:48.158Z","headHash":"80299e8f9f6efb3ade856314a9eec4a179d76614e8b1edef013ea5118eceba57","deadline":"2035-12-26T09:28:48.053Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.068Z"},"erased":false,"allowance":{"call":"623b5e555bf8d7f7a2f749a17ad2dc7cb390def88eb583796caed85a0d26fe83","uses":5,"forMs":86400000,"until":"2026-12-29T09:28:48.068Z","used":[{"approval":"01a2bbfb-24d6-702e-b044-45d00c2fae0b","at":"2026-12-28T09:28:48.129Z"},{"approval":"01a2bbfb-2516-7d4a-ad35-24c0136d2cbf","at":"2026-12-28T09:28:48.158Z"}]}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-24d6-702e-b044-45d00c2fae0b', 'user:agent', 1, false, '2026-12-28 09:28:48.14+00', NULL, NULL, NULL, NULL, 'Covered 1', '{"title":"Covered 1","description":null,"context":{"path": "/srv/1", "size": 2},"contextHash":"sha256:2eb1bb15e5bf63bb0473212eca8c7a677e6128ff22450d4ac323dffce7b6d668","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":2,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '2c82729a477bbdd9d6590e7607275e560788461c9f1e3808518e1a8bff6dc43a', 0, 0, 'approved', '2026-12-28 09:28:48.14+00', NULL, '2026-12-28 09:28:48.14+00', 'approved', 'allowance', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9e90eaa9-0333-4467-a3df-51e5e2be6007","at":"2026-12-28T09:28:48.140Z"}],"createdAt":"2026-12-28T09:28:48.140Z","updatedAt":"2026-12-28T09:28:48.140Z","headHash":"2c82729a477bbdd9d6590e7607275e560788461c9f1e3808518e1a8bff6dc43a","deadline":"2035-12-26T09:28:48.140Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.140Z","allowance":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', 'user:agent', 1, false, '2026-12-28 09:28:48.164+00', NULL, NULL, NULL, NULL, 'Covered and revoked 1', '{"title":"Covered and revoked 1","description":null,"context":{"path": "/srv/1", "size": 3},"contextHash":"sha256:5de03299e0f90903aaecb943b4d76e45b3845ecf7bce4717575c9927d38c78dc","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":3,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/srv/1","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'eac76d239a5bc20d75a6597b09855aed85ac8f69abdcb17e1303f2fe86343242', 0, 0, 'approved', '2026-12-28 09:28:48.187+00', NULL, '2026-12-28 09:28:48.164+00', 'approved', 'allowance', '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ea53d869-6d40-4466-ae6c-3a2f4ee173a7","at":"2026-12-28T09:28:48.164Z"},{"id":"128bc64f-a0d5-4ce7-b680-a456617398bf","at":"2026-12-28T09:28:48.187Z"}],"createdAt":"2026-12-28T09:28:48.164Z","updatedAt":"2026-12-28T09:28:48.187Z","headHash":"eac76d239a5bc20d75a6597b09855aed85ac8f69abdcb17e1303f2fe86343242","deadline":"2035-12-26T09:28:48.164Z","decision":{"outcome":"approved","cause":"allowance","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.164Z","allowance":"01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7"},"erased":false,"revocation":{"by":"user:agent","reason":"Wrong file","at":"2026-12-28T09:28:48.187Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2563-7ccb-89a3-2052753adf21', 'user:agent', 1, false, '2026-12-28 09:28:48.227+00', NULL, NULL, NULL, NULL, 'Rejected by a rule 1', '{"title":"Rejected by a rule 1","description":null,"context":{"path": "/", "size": 1},"contextHash":"sha256:0591bde2ca788837ab95dd039bf5cfcc362f02241b90cc4ab8f70547e17793c0","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":true,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/","held":true}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '21e6d1e87474fb235e3f38e43fd1cdcab126c49ea4029213dc344dd806f2f83f', 0, 0, 'rejected', '2026-12-28 09:28:48.227+00', NULL, '2026-12-28 09:28:48.227+00', 'rejected', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2230c040-58d7-4dd4-b1bc-3315eda0e3ed","at":"2026-12-28T09:28:48.227Z"}],"createdAt":"2026-12-28T09:28:48.227Z","updatedAt":"2026-12-28T09:28:48.227Z","headHash":"21e6d1e87474fb235e3f38e43fd1cdcab126c49ea4029213dc344dd806f2f83f","deadline":"2035-12-26T09:28:48.227Z","decision":{"outcome":"rejected","cause":"auto","by":[],"reason":"Never the root folder.","inputs":null,"at":"2026-12-28T09:28:48.227Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', 'user:agent', 1, false, '2026-12-28 09:28:48.196+00', NULL, NULL, NULL, NULL, 'Allowance ended by a revocation 1', '{"title":"Allowance ended by a revocation 1","description":null,"context":{"path": "/etc", "size": 1},"contextHash":"sha256:41a97d7464599dc6e7c747d7bba52d9f3b76888363fc6eeb17fcb0e388d6035f","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":false,"findings":[{"path":"/size","op":"gt","value":1000,"actual":1,"held":false}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/etc","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:agent","text":"After the revocation","channel":"api","at":"2026-12-28T09:28:48.220Z"}]', 6, 'e1f7a63f0fd3ba18c59ad66ff9fa020b8a1cb1423f151e432ca6458c92ba9eeb', 0, 0, 'approved', '2026-12-28 09:28:48.22+00', NULL, '2026-12-28 09:28:48.202+00', 'approved', 'votes', '{"version":6,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:48.202Z","allowance":{"uses":5,"forMs":86400000}}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dc5507f2-58af-4096-9f6c-cd2a07b9ea61","at":"2026-12-28T09:28:48.196Z"},{"id":"7f573ce9-ba88-436f-9618-3af2eac510b2","at":"2026-12-28T09:28:48.202Z"},{"id":"3a425e90-3551-40f8-b6bf-85725fb1c28f","at":"2026-12-28T09:28:48.213Z"},{"id":"68970658-4a86-4440-b495-c9520734148c","at":"2026-12-28T09:28:48.220Z"}],"createdAt":"2026-12-28T09:28:48.196Z","updatedAt":"2026-12-28T09:28:48.220Z","headHash":"e1f7a63f0fd3ba18c59ad66ff9fa020b8a1cb1423f151e432ca6458c92ba9eeb","deadline":"2035-12-26T09:28:48.196Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.202Z"},"erased":false,"allowance":{"call":"98bd540312b876713c225bec2bfc834493928289db1945861dde9baa2f404c33","uses":5,"forMs":86400000,"until":"2026-12-28T09:28:48.213Z","used":[],"ended":"revocation"},"revocation":{"by":"user:bob@example.com","reason":"Too broad","at":"2026-12-28T09:28:48.213Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', 'user:agent', 1, false, '2026-12-28 09:28:48.236+00', NULL, NULL, NULL, NULL, 'Needs the conditional stage 1', '{"title":"Needs the conditional stage 1","description":null,"context":{"path": "/var", "size": 5000},"contextHash":"sha256:be28f795509b1b1fc53237747c144a33617b3a9f8794a002f8a6b0ef80ac8486","workflowId":null,"jobId":null,"tags":{},"requester":"user:agent","policy":{"name":"files","version":2},"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":1}]},{"name":"large","rules":[{"from":["group:security"],"min":1}],"when":{"path":"/size","op":"gt","value":1000}}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"routing":{"stages":[{"index":1,"name":"large","when":{"path":"/size","op":"gt","value":1000},"result":{"held":true,"findings":[{"path":"/size","op":"gt","value":1000,"actual":5000,"held":true}]}}],"autoReject":[{"held":false,"findings":[{"path":"/path","op":"eq","value":"/","actual":"/var","held":false}]}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '5ff7aab651c943631a8e858dddf3775b6d6e302f9b1fea6cac13298a1df9af44', 1, 0, 'pending', '2026-12-28 09:28:48.242+00', '2035-12-26 09:28:48.236+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:48.242Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"289449e8-d990-49bf-8a44-01b76e4d3a09","at":"2026-12-28T09:28:48.236Z"},{"id":"84d369d2-066b-4c09-9c90-d4ad2ddff4d3","at":"2026-12-28T09:28:48.242Z"}],"createdAt":"2026-12-28T09:28:48.236Z","updatedAt":"2026-12-28T09:28:48.242Z","headHash":"5ff7aab651c943631a8e858dddf3775b6d6e302f9b1fea6cac13298a1df9af44","deadline":"2035-12-26T09:28:48.236Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', 'user:ann@example.com', 1, false, '2026-12-28 09:28:48.258+00', 'deploy', NULL, NULL, NULL, 'Expired 1', '{"title":"Expired 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","validForMs":1,"stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2f18e7125fd5f281c40f48170223f44e4850b3368646bcfecc810ba8e3ab9519', 0, 0, 'approved', '2026-12-28 09:28:48.264+00', NULL, '2026-12-28 09:28:48.264+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:48.264Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fb805b81-47c4-405e-b375-222793cec035","at":"2026-12-28T09:28:48.258Z"},{"id":"f774eb54-d4c2-44da-ac99-d1fdf5d20b6f","at":"2026-12-28T09:28:48.264Z"}],"createdAt":"2026-12-28T09:28:48.258Z","updatedAt":"2026-12-28T09:28:48.264Z","headHash":"2f18e7125fd5f281c40f48170223f44e4850b3368646bcfecc810ba8e3ab9519","deadline":"2035-12-26T09:28:48.258Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.264Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', 'user:ann@example.com', 1, false, '2026-12-28 09:28:48.269+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 5, 'dbc59122f2454407deced1c8420fe219611b9d4e8f5c837a613f71d1ae382e6d', 0, 0, 'approved', '2026-12-28 09:28:48.3+00', NULL, '2026-12-28 09:28:48.274+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-28T09:28:48.274Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2ff00cb3-d813-42a7-9622-b57419bdab70","at":"2026-12-28T09:28:48.269Z"},{"id":"24f11f9d-976a-4d9e-83e3-b748de7b3a0a","at":"2026-12-28T09:28:48.274Z"},{"id":"5b7df940-5b93-400c-88a6-53ba350ef506","at":"2026-12-28T09:28:48.282Z"},{"id":"d38547d3-4caf-4cd6-a691-0d869d51ae99","at":"2026-12-28T09:28:48.300Z"}],"createdAt":"2026-12-28T09:28:48.269Z","updatedAt":"2026-12-28T09:28:48.300Z","headHash":"dbc59122f2454407deced1c8420fe219611b9d4e8f5c837a613f71d1ae382e6d","deadline":"2035-12-26T09:28:48.269Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.274Z"},"erased":true,"revocation":{"by":"user:ann@example.com","reason":null,"at":"2026-12-28T09:28:48.282Z"}}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', 'user:ann@example.com', 1, false, '2026-12-28 09:28:48.312+00', 'deploy', NULL, NULL, NULL, 'Approved with a local account 1', '{"title":"Approved with a local account 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:local-team"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '2878e5df7e0a343c2e99ccf6a2a7ead7f222e23676a821e6010dfcf9e94d709a', 0, 0, 'approved', '2026-12-28 09:28:48.327+00', NULL, '2026-12-28 09:28:48.327+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:local@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:local-team"],"says":[],"channel":"web","at":"2026-12-28T09:28:48.327Z","person":"01a2bbfb-0496-762b-9020-edfd06af9d25","invitedBy":"user:oliver"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e5ee1301-c35b-4111-b3a3-7c9b75051cca","at":"2026-12-28T09:28:48.312Z"},{"id":"737cbab5-970b-4176-92c6-a1517d8d2046","at":"2026-12-28T09:28:48.327Z"}],"createdAt":"2026-12-28T09:28:48.312Z","updatedAt":"2026-12-28T09:28:48.327Z","headHash":"2878e5df7e0a343c2e99ccf6a2a7ead7f222e23676a821e6010dfcf9e94d709a","deadline":"2035-12-26T09:28:48.312Z","decision":{"outcome":"approved","cause":"votes","by":["user:local@example.com"],"reason":null,"inputs":null,"at":"2026-12-28T09:28:48.327Z"},"erased":false}', NULL);


--
-- Data for Name: approval_search; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search VALUES ('01a2bbfb-1e9c-71ee-b351-3bc095af97fe', '''1'' ''10'' ''a'' ''ann@example.com'' ''deploy'' ''grosse:10'' ''job-1'' ''markdown*'' ''payments'' ''quoted"'' ''some'' ''team:payments'' ''waits'' ''μm'' ''日本'' ''本''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-1eee-7d29-8996-c598eede9da8', '''1'' ''ci'' ''deploy'' ''ever'' ''for'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-1efb-7eea-ab7b-caf6edda1953', '''1'' ''ann@example.com'' ''anybody'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', '''1'' ''ann@example.com'' ''anybody'' ''approved'' ''deploy'' ''has''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', '''1'' ''approved'' ''deploy'' ''inputs'' ''jurgen@example.com'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', '''1'' ''ann@example.com'' ''deploy'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', '''1'' ''ann@example.com'' ''deploy'' ''of'' ''one'' ''rejections'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', '''1'' ''ann@example.com'' ''back'' ''deploy'' ''taken'' ''vote''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', '''1'' ''again'' ''ann@example.com'' ''deploy'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', '''1'' ''ann@example.com'' ''delegated'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', '''1'' ''ann@example.com'' ''delegate'' ''deploy'' ''has'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', '''1'' ''ann@example.com'' ''delegation'' ''deploy'' ''ended''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', '''1'' ''ann@example.com'' ''delegated'' ''deploy'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', '''1'' ''ann@example.com'' ''deploy'' ''discussed''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', '''1'' ''deploy'' ''is'' ''jurgen@example.com'' ''open'' ''second'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', '''1'' ''approved'' ''both'' ''deploy'' ''jurgen@example.com'' ''stages''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-21d4-76ca-a0d3-7c2226939050', '''1'' ''ann@example.com'' ''deploy'' ''out'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-21e0-7e3a-890d-942dce504cae', '''1'' ''ann@example.com'' ''approved'' ''by'' ''deploy'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-21eb-7211-8b1e-ce3e27dc4408', '''1'' ''ann@example.com'' ''deploy'' ''escalated,'' ''out'' ''reminded,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', '''1'' ''ann@example.com'' ''by'' ''deploy'' ''escalated'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', '''1'' ''and'' ''ann@example.com'' ''deploy'' ''of'' ''out'' ''reach'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', '''1'' ''ann@example.com'' ''because'' ''deploy'' ''escalated'' ''of'' ''out'' ''reach''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-222c-789c-9ec8-0b6c2b5905a7', '''1'' ''ann@example.com'' ''deploy'' ''withdrawn''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-224a-7d0c-8c31-8aaf3fbc87a6', '''1'' ''an'' ''by'' ''ci'' ''deploy'' ''operator'' ''stopped''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2258-7e90-aa86-6282bbb978cc', '''1'' ''ann@example.com'' ''deploy'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2270-7f73-b783-c41d2e284910', '''1'' ''ann@example.com'' ''deploy'' ''no'' ''overridden,''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2282-75be-9294-e92d14388d37', '''1'' ''ann@example.com'' ''approved'' ''by'' ''condition'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2299-79c5-99e9-717e01f1304b', '''1'' ''ann@example.com'' ''condition'' ''deploy'' ''does'' ''hold'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', '''1'' ''ann@example.com'' ''deploy'' ''own'' ''request''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', '''1'' ''ann@example.com'' ''deploy'' ''reminded'' ''somebody'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', '''1'' ''ann@example.com'' ''away'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', '''1'' ''deploy'' ''jurgen@example.com'' ''long'' ''words''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', '''1'' ''a'' ''ann@example.com'' ''deploy'' ''program'' ''told''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', '''1'' ''ann@example.com'' ''deploy'' ''gone'' ''is'' ''program''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', '''1'' ''ann@example.com'' ''deploy'' ''has'' ''no'' ''program'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', '''1'' ''ann@example.com'' ''deploy'' ''repeated''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', '''1'' ''active'' ''agent'' ''allowance'' ''files'' ''is''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-24d6-702e-b044-45d00c2fae0b', '''1'' ''agent'' ''covered'' ''files''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2516-7d4a-ad35-24c0136d2cbf', '''1'' ''agent'' ''and'' ''covered'' ''files'' ''revoked''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', '''1'' ''a'' ''agent'' ''allowance'' ''by'' ''ended'' ''files'' ''revocation''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2563-7ccb-89a3-2052753adf21', '''1'' ''a'' ''agent'' ''by'' ''files'' ''rejected'' ''rule''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', '''1'' ''agent'' ''conditional'' ''files'' ''needs'' ''stage'' ''the''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', '''1'' ''ann@example.com'' ''deploy'' ''expired''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', '''1'' ''a'' ''account'' ''ann@example.com'' ''approved'' ''deploy'' ''local'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', '''late'' ''overdue''');


--
-- Data for Name: approval_search_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search_version VALUES (4);


--
-- Data for Name: approval_votes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_votes VALUES ('01a2bbfb-1f37-7559-bf55-ec010a3d4f39', '2026-12-28 09:28:46.663+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', '2026-12-28 09:28:46.767+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-1fa2-7bf4-9389-b47f6d894996', '2026-12-28 09:28:46.81+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-201c-7374-aff8-9a9d483972c1', '2026-12-28 09:28:46.893+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', '2026-12-28 09:28:46.915+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2039-74e7-91ed-8c983ad6a8bc', '2026-12-28 09:28:46.923+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', '2026-12-28 09:28:46.993+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', '2026-12-28 09:28:47.026+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', '2026-12-28 09:28:47.058+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', '2026-12-28 09:28:47.065+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', '2026-12-28 09:28:47.124+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', '2026-12-28 09:28:47.142+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', '2026-12-28 09:28:47.151+00', 'user:dave', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', '2026-12-28 09:28:47.158+00', 'user:jürgen@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', '2026-12-28 09:28:47.243+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', '2026-12-28 09:28:47.277+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', '2026-12-28 09:28:47.288+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-21a1-7072-89b6-cdf4f9a4dfa4', '2026-12-28 09:28:47.306+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-220e-7952-ba53-e94653271107', '2026-12-28 09:28:47.382+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', '2026-12-28 09:28:47.394+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22a1-7100-a679-3c5f0f988f56', '2026-12-28 09:28:47.529+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', '2026-12-28 09:28:47.567+00', 'user:away@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', '2026-12-28 09:28:47.584+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22da-7e68-a567-162ecd1349b6', '2026-12-28 09:28:47.592+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22f1-75ff-849b-e2e2e9370954', '2026-12-28 09:28:47.607+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-22ff-7175-a29e-bdac1dbde042', '2026-12-28 09:28:47.627+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2317-7d54-9bb3-01af66c1b846', '2026-12-28 09:28:47.79+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', '2026-12-28 09:28:47.925+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-245e-7b76-8ff2-177ff0f04b5a', '2026-12-28 09:28:47.981+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', '2026-12-28 09:28:48.068+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2544-77ca-b882-1001b1170863', '2026-12-28 09:28:48.202+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', '2026-12-28 09:28:48.242+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-2582-746a-860a-9aeec09cb95c', '2026-12-28 09:28:48.264+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-258d-7ae9-8b6a-99b6c4e8c559', '2026-12-28 09:28:48.274+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2bbfb-25b8-7d0f-bde7-81266113ca95', '2026-12-28 09:28:48.327+00', 'user:local@example.com', 'approve');


--
-- Data for Name: approval_wakeups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-1e9c-71ee-b351-3bc095af97fe', '2035-12-26 09:28:46.493+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-1efb-7eea-ab7b-caf6edda1953', '2035-12-26 09:28:46.587+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-2056-79b2-aa36-463f52dc4462', '2035-12-26 09:28:46.934+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-207d-7a02-bb8f-600151ec13c2', '2035-12-26 09:28:46.974+00', 2, 18);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-209b-7ef2-b9bc-44b276e6b211', '2035-12-26 09:28:47.004+00', 2, 15);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-20ca-7149-8779-bc25d4a006bc', '2035-12-26 09:28:47.05+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-20e4-7960-bdd6-cfb76f0d8e73', '2035-12-26 09:28:47.076+00', 2, 17);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-211e-7fed-aff4-dfa8e88c761b', '2035-12-26 09:28:47.134+00', 2, 25);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-213f-7e53-9803-46269b00dc50', '2035-12-26 09:28:47.167+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-2178-77a2-b60b-3a46fdb5388c', '2035-12-26 09:28:47.224+00', 2, 16);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-221c-7e2f-b76c-6bf696841776', '2035-12-26 09:28:47.388+00', 2, 6);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-2299-79c5-99e9-717e01f1304b', '2035-12-26 09:28:47.513+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-22b8-7d57-b040-baab8299a003', '2035-12-26 09:28:47.545+00', 2, 13);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-22cf-7097-83b5-a50e78676431', '2035-12-26 09:28:47.567+00', 2, 29);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', '2035-12-26 09:28:46.367+00', 0, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-2207-750f-8cbd-22492e955d2b', '2035-12-26 09:28:47.367+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-23de-7bd1-aa20-e9327efe2c2c', '2035-12-26 09:28:47.839+00', 2, 28);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-24b4-74fe-8485-f54d9f7cd9c7', '2026-12-29 09:28:48.068+00', 3, 11);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-256c-7749-bf99-c3b2bd1ce9eb', '2035-12-26 09:28:48.236+00', 2, 3);
INSERT INTO public.approval_wakeups VALUES ('01a2bbfb-3f2b-7b72-94c3-b952d9655783', '2026-12-28 09:28:57.827+00', 2, 23);


--
-- Data for Name: audit_roots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit_roots VALUES (1, 'eyJhbGciOiJFUzI1NiIsImtpZCI6IjdkV3FQem1hWDVoTV9PTmVtNG5BZGhlVm5VWGt4OEpDckV4REIzZkNRMG8ifQ.eyJudW1iZXIiOjEsImF0IjoiMjAyNi0xMi0yOFQwOToyODozOC4xMjRaIiwicG9zaXRpb24iOjAsImFwcHJvdmFscyI6MCwicm9vdCI6ImUzYjBjNDQyOThmYzFjMTQ5YWZiZjRjODk5NmZiOTI0MjdhZTQxZTQ2NDliOTM0Y2E0OTU5OTFiNzg1MmI4NTUiLCJwcmV2aW91cyI6bnVsbH0.BTgjoGjOeL3nlQkr_TwPlWVwOa1ZOdD_F8oMNCHwXOElgRNcp4--T7Aq62HMGdpCnQZaQVhDZS4jBrQEMw0UOA', '[]');


--
-- Data for Name: cluster_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cluster_nodes VALUES ('vm-9384ce35', 'http://127.0.0.1:34367', 'akka.tcp://approvals@127.0.0.1:32815', 1256291338, 1, 'up', '0.2.0+853adc858ae4004a32120ef5eb8145d2622879e3', '2026-12-28 09:28:36.461228+00', '2026-12-28 09:28:54.419564+00', 0.7, NULL, NULL, '{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29}', 0, 18, 35);


--
-- Data for Name: collected_decisions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: completed_setup; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: confirm_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: data_protection_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.data_protection_keys VALUES ('key-cffe085c-5f9e-41c3-ad50-5d6680cd874f', '<key id="cffe085c-5f9e-41c3-ad50-5d6680cd874f" version="1"><creationDate>2026-12-28T09:28:35.5685188Z</creationDate><activationDate>2026-12-28T09:28:35.5685188Z</activationDate><expirationDate>2027-03-28T09:28:35.5685188Z</expirationDate><descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60"><descriptor><encryption algorithm="AES_256_CBC" /><validation algorithm="HMACSHA256" /><masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection"><!-- Warning: the key below is in an unencrypted form. --><value>R8oVURg1POvtENOtMXB4J++NS95pDvRYgQbBDVyc4HMXUveNPgoHp87cBIWxmP0vUYOfS482aUBhX3uRDynf3A==</value></masterKey></descriptor></descriptor></key>', '2026-12-28 09:28:35.66272+00');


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

INSERT INTO public.disabled_destinations VALUES ('webhook', 'gone', 'The endpoint no longer exists (410).', '2026-12-28 09:28:47.922934+00', 'b950b28bef3da54a64457f418ba9801b2fe3cb941ccae1fda03ee34300c03ecb');


--
-- Data for Name: ended_sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('be3340b575906ef25fb74411b36eec1a0dced53f4cb3873d14d7e1185aaff950', NULL, NULL, NULL, 'service:approvals-server', '2026-12-31 09:28:36.899+00');
INSERT INTO public.invitations VALUES ('fa46f39429a5f9834ed3bdb423a846a7471dc4f2fd2a5792f6c337e703b700fa', '01a2bbfb-0714-7d67-9184-f5cc82f3774a', 2, '{group:local-team}', 'user:oliver', '2026-12-31 09:28:40.47+00');


--
-- Data for Name: known_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.known_people VALUES ('user:away@example.com', '{}', 2, '2026-12-28 09:28:39.154+00', false, '2026-12-28 09:28:39.236894+00', NULL, '2026-12-28 09:28:39.154+00');
INSERT INTO public.known_people VALUES ('user:carol@example.com', '{group:security}', 3, '2026-12-28 09:28:39.327+00', false, '2026-12-28 09:28:39.34101+00', NULL, '2026-12-28 09:28:39.327+00');
INSERT INTO public.known_people VALUES ('user:ann@example.com', '{group:platform}', 3, '2026-12-28 09:28:39.381+00', false, '2026-12-28 09:28:39.389666+00', NULL, '2026-12-28 09:28:39.381+00');
INSERT INTO public.known_people VALUES ('user:bob@example.com', '{group:platform}', 3, '2026-12-28 09:28:39.414+00', false, '2026-12-28 09:28:39.422445+00', NULL, '2026-12-28 09:28:39.414+00');
INSERT INTO public.known_people VALUES ('user:dave', '{}', 2, '2026-12-28 09:28:39.446+00', false, '2026-12-28 09:28:39.450321+00', NULL, '2026-12-28 09:28:39.446+00');
INSERT INTO public.known_people VALUES ('user:jürgen@example.com', '{group:sicherheit}', 3, '2026-12-28 09:28:39.462+00', false, '2026-12-28 09:28:39.467245+00', NULL, '2026-12-28 09:28:39.462+00');
INSERT INTO public.known_people VALUES ('user:oliver', '{}', 8, '2026-12-28 09:28:39.481+00', false, '2026-12-28 09:28:39.486165+00', NULL, '2026-12-28 09:28:39.481+00');
INSERT INTO public.known_people VALUES ('user:agent', '{}', 1, '2026-12-28 09:28:48.032+00', false, '2026-12-28 09:28:48.036591+00', NULL, '2026-12-28 09:28:48.032+00');
INSERT INTO public.known_people VALUES ('user:alice', '{}', 4, '2026-12-28 09:28:48.335+00', false, '2026-12-28 09:28:48.339039+00', NULL, '2026-12-28 09:28:48.335+00');
INSERT INTO public.known_people VALUES ('user:late', '{}', 1, '2026-12-28 09:28:54.814+00', false, '2026-12-28 09:28:54.818955+00', NULL, '2026-12-28 09:28:54.814+00');


--
-- Data for Name: local_accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.local_accounts VALUES ('01a2bbfb-0496-762b-9020-edfd06af9d25', 'user:local@example.com', 2, '{group:local-team}', 2, 'AQAAAAIAAzRQAAAAELzzfvameTGlGZ8wJKx8zInsAA7q4zXTY+EsHn7n3aXZ9jAlHNDtXdVN7fMFEyWjKA==', '086e6f92-c5d0-45a9-b2ce-41b1952b906c', 0, 'user:oliver', NULL, '2026-12-28 09:28:40.262403+00');
INSERT INTO public.local_accounts VALUES ('01a2bbfb-0714-7d67-9184-f5cc82f3774a', 'user:invited@example.com', 2, '{group:local-team}', 1, NULL, NULL, 0, NULL, NULL, NULL);


--
-- Data for Name: notification_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notification_reads VALUES ('6feb9745-3f91-88be-8d8f-f8960760d2fe', 'user:bob@example.com', '2026-12-28 09:28:53.681+00');
INSERT INTO public.notification_reads VALUES ('f9a7a585-5f60-8a3c-a7f2-16add52b47ad', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('b7d3d87f-dfc6-839a-af9b-e51c240db770', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('02425f34-b0f8-8952-9687-3e53f4ee8012', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('5bb99948-dcfe-8077-9c11-1f7fa92c1c98', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('276b354d-e7b3-880a-90b6-55daa46f4180', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('7ea85658-311c-89ab-9acd-b0e61b1720b9', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('1b59f164-f238-8ec8-aafe-b2b2043b70a7', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('3c6ce1ac-2beb-8aa1-84fe-be9447f59c35', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('ca55b3ee-fc59-8673-bc96-f5f37e5299a4', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('536f543f-9195-8d93-bf46-b4abb5441e5e', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('55e5f500-17cb-8615-b770-e2c8679f04fe', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('774120ea-a6d9-8a3f-b852-4ee84a04662b', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('3b239b9f-a675-88f5-ab16-a3c6ede716a2', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('4bd8bc4f-79b7-8f11-9c9a-3419ce5df3c4', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('e1c87704-fbf1-8634-883a-377b862334f5', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('42c17eb0-8d06-8225-8239-7c8bc6c35092', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');
INSERT INTO public.notification_reads VALUES ('e3b841a2-dfb1-859d-9e3e-173f36f41395', 'user:carol@example.com', '2026-12-28 09:28:53.705+00');


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('01a2bbfb-0496-762b-9020-edfd06af9d25', NULL, NULL, '2026-12-28 09:28:39.83373+00');
INSERT INTO public.people VALUES ('01a2bbfb-0714-7d67-9184-f5cc82f3774a', NULL, NULL, '2026-12-28 09:28:40.469035+00');


--
-- Data for Name: person_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_names VALUES ('user:local@example.com', '1970-01-01 00:00:00+00', NULL, '01a2bbfb-0496-762b-9020-edfd06af9d25');
INSERT INTO public.person_names VALUES ('user:invited@example.com', '1970-01-01 00:00:00+00', NULL, '01a2bbfb-0714-7d67-9184-f5cc82f3774a');


--
-- Data for Name: person_subjects; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: policy_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.policy_changes VALUES ('files', 1, 1, 'policy-put', '2026-12-28 09:28:39.643+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"Y5TB78bAgWTb8A9fHHE01Q==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-28T09:28:39.643Z","payloadHash":"b3294577e5a07ad5e14b9ccf038ceae156e6c03c119e04b4802213882f57364c"}', '0000000000000000000000000000000000000000000000000000000000000000', '5ce0339e806ead34b99762bff39ac406b5e495f997b7e0fb50a7d31cbb57dc15');
INSERT INTO public.policy_changes VALUES ('files', 2, 2, 'policy-put', '2026-12-28 09:28:39.742+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"+gVB+FbXHjkwLbRiVz7Tzw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":"Files that agents write","requesters":["user:agent"],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":null,"requireMinApprovers":null,"requireMinRejections":null,"stages":[{"name":"owner","rules":[{"from":["user:bob@example.com"],"min":null}]},{"name":"large","rules":[{"from":["group:security"],"min":null}],"when":{"path":"/size","op":"gt","value":1000}}],"allowSelfApproval":null,"requireComment":null,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"autoReject":[{"when":{"path":"/path","op":"eq","value":"/"},"reason":"Never the root folder."}],"inputs":null,"validForMs":null,"allowance":{"sameAs":["/path"],"uses":5,"forMs":86400000},"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"files","policyVersion":2,"version":2,"type":"policy-put","at":"2026-12-28T09:28:39.742Z","payloadHash":"7c49bcf180eb8fefa256f0d3b73e020acb85b0d7b275b9c5d3d223b30b301b7f"}', '5ce0339e806ead34b99762bff39ac406b5e495f997b7e0fb50a7d31cbb57dc15', '471841b233d62e41d1f38da6145571da3681b6abf20839ffef5c3669a2459f32');
INSERT INTO public.policy_changes VALUES ('access', 1, 1, 'policy-put', '2026-12-28 09:28:39.758+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"6aQdROEtFHLF8f1oybYHCg==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"form":[{"name":"system","label":null,"type":"string","pattern":null,"choices":null,"required":null,"default":null}],"approvers":["group:security"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"access","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-28T09:28:39.758Z","payloadHash":"c17288ff62c2337cd1c03c49baaa2384e49849607e130449fcf6fb369f76fe30"}', '0000000000000000000000000000000000000000000000000000000000000000', '3a2109f5d9127dbdd6bd26224732cadf03ad60edc3a4364d3d026f8cd7561b6b');
INSERT INTO public.policy_changes VALUES ('retired', 1, 1, 'policy-put', '2026-12-28 09:28:39.771+00', '{"type":"policy-put","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"h+dGZdz63RQJ26PhltgVvQ==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":1,"type":"policy-put","at":"2026-12-28T09:28:39.771Z","payloadHash":"ed66b6889bd8733d3602a8ee13bdd680189ced870194cd9e1d3ee5ea19d4f62d"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e30d1b2b271c9837cae63cbfe742e90200b5889e1faafdfd56a4bb43ff4e843d');
INSERT INTO public.policy_changes VALUES ('retired', 2, 1, 'policy-deleted', '2026-12-28 09:28:39.785+00', '{"type":"policy-deleted","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"UeS8GBv/zTgLv9fqIUbwSw==","event":{"name":null,"version":null,"updatedAt":null,"updatedBy":null,"description":null,"requesters":[],"audiences":null,"redeemCauses":null,"requireInitiator":null,"approvers":["user:dave"],"requireMinApprovers":null,"requireMinRejections":null,"stages":null,"allowSelfApproval":null,"requireComment":null,"timeoutMs":3600000,"timeoutAction":"reject","escalation":null,"remindBeforeMs":null,"autoApprove":null,"inputs":null,"validForMs":null,"allowance":null,"highlights":null,"notifyUsers":null,"notifyChannels":null,"callback":null}}', '{"policy":"retired","policyVersion":1,"version":2,"type":"policy-deleted","at":"2026-12-28T09:28:39.785Z","payloadHash":"0bff95b6eb7a3587b04c61db2fbffb2b45d9ffa0c7e1322e25f791633a65a5ca"}', 'e30d1b2b271c9837cae63cbfe742e90200b5889e1faafdfd56a4bb43ff4e843d', 'f1099e89ae1cb66c188963e2e6f3f3db27b6131967788b2c23b4626d660c46f8');


--
-- Data for Name: schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_migrations VALUES (1, 'initial', '54337c9be5c85d60d39e52a98c94b77f7deb85b5f94eb925fd604860e948b0ad', '2026-12-28 09:28:35.211003+00', 1);
INSERT INTO public.schema_migrations VALUES (2, 'audit_roots', 'f85c680fb5a3f20dd997f5fd9b349693b68dd5efc689c4ede679c0143068d580', '2026-12-28 09:28:35.305391+00', 1);
INSERT INTO public.schema_migrations VALUES (3, 'compatible_from', 'ae094405c7713688ad656c443eaff1b1211e750936ea9fae3a39e09238059161', '2026-12-28 09:28:35.308816+00', 1);
INSERT INTO public.schema_migrations VALUES (4, 'ended_sessions', '2434af84043c4ab1afce9a39c206ec22ce91159bf51f12f4edf7884e3ddc4e2b', '2026-12-28 09:28:35.309696+00', 1);
INSERT INTO public.schema_migrations VALUES (5, 'signed_out_people', '718f2d9050a5a8bb58ca518f97e3785da5fdc685a225f0de9099279e2a38e727', '2026-12-28 09:28:35.312387+00', 1);
INSERT INTO public.schema_migrations VALUES (6, 'retry_key', 'ddb6b5cf6c4d1c1be98baac425208b8aed98488a60e3bdc22035e33a65dddbe3', '2026-12-28 09:28:35.316328+00', 1);
INSERT INTO public.schema_migrations VALUES (7, 'sign_out_key', 'fda5c41494e1b23d27da9788ed38f6d72dbd43cc2021a571bdf941e99a6445d0', '2026-12-28 09:28:35.317462+00', 1);
INSERT INTO public.schema_migrations VALUES (8, 'assignees_by_priority', '4ffc7f2080c1d29caa3938c6316f0af369f455bb00fed39f69ed1a8130e6b462', '2026-12-28 09:28:35.318223+00', 1);
INSERT INTO public.schema_migrations VALUES (9, 'credential_age', '1ae5dc5331e7c8e3d4637a42e55c689838cc760a0d1fde29cca326bb58368c17', '2026-12-28 09:28:35.321447+00', 1);
INSERT INTO public.schema_migrations VALUES (10, 'session_renewals', '339354e5dcb98fead911284adf2a800ae2675b5704153977dab9db8b832aa119', '2026-12-28 09:28:35.322237+00', 1);
INSERT INTO public.schema_migrations VALUES (11, 'search_quotes', '64cfdf5e27a8a2bebeb41b5aa7e4e88ad9717427d890f52608f2c0b3eecad00e', '2026-12-28 09:28:35.325953+00', 1);
INSERT INTO public.schema_migrations VALUES (12, 'disabled_address', '0e59ed1226ec3437ca94b23bb1a7763cd1b9cd92c4a647262f831aa183a27978', '2026-12-28 09:28:35.326785+00', 1);
INSERT INTO public.schema_migrations VALUES (13, 'statistics_lists', 'a132d59dc56f8b6c96303edf60412d3f8e1ba90e20d646bd148458993467d18e', '2026-12-28 09:28:35.327732+00', 1);
INSERT INTO public.schema_migrations VALUES (14, 'idempotency_keys', 'db8db7a9d7eede49227890b56a7b4936d8c0da10c45e3ef7332a294bd04048d6', '2026-12-28 09:28:35.329574+00', 1);
INSERT INTO public.schema_migrations VALUES (15, 'key_collation', 'd24b4edf640ace514f9757ebf021b8cc3d893db64790dc632146dcae09b52579', '2026-12-28 09:28:35.334545+00', 1);
INSERT INTO public.schema_migrations VALUES (16, 'due_deliveries', 'b592821ac98d25191fe17467ef16cf5c1d4e8e594faa4fcc26f79aa7d9d4bcdf', '2026-12-28 09:28:35.387545+00', 1);
INSERT INTO public.schema_migrations VALUES (17, 'delegated_at_creation', '3f07c18a818a71ca28bc386f6421102afaa06ade420fcb2e6b24419895855f76', '2026-12-28 09:28:35.390131+00', 1);
INSERT INTO public.schema_migrations VALUES (18, 'approved_jobs', 'fe744f386516733e93175dda551a070c4d83992002aae0ecc70989ac9837ee28', '2026-12-28 09:28:35.391826+00', 1);
INSERT INTO public.schema_migrations VALUES (19, 'collected_decisions', 'e533cc8758b72b11720029b03a127d1fa64c6bebcf1e4f627cbcefd5897d1145', '2026-12-28 09:28:35.393643+00', 1);
INSERT INTO public.schema_migrations VALUES (21, 'token_keys', '4af3c77bdc3bcae15d028726b02d8551fb41a094aa4e912a43756d7cc602d686', '2026-12-28 09:28:35.40269+00', 1);
INSERT INTO public.schema_migrations VALUES (22, 'search_labels', 'ac2ad31cf49ebc8596f2b758f42f60b8de4cffb8cfad27d1e573e876fc6e7b38', '2026-12-28 09:28:35.406759+00', 1);
INSERT INTO public.schema_migrations VALUES (23, 'people', '2f9719cd200d0716277f6160a8e4e79290359160e70c708e035fc6995cb1316a', '2026-12-28 09:28:35.407691+00', 1);
INSERT INTO public.schema_migrations VALUES (24, 'directory', 'c56799bcde77d13b7b1c4a517cbc5dfd66f9f7f4e4b32765f0af1df78915339d', '2026-12-28 09:28:35.42038+00', 1);
INSERT INTO public.schema_migrations VALUES (25, 'sessions', 'a4d8bd8f0692d292876ccb636c2010579abbe6feee9231a949af460bfa1a559e', '2026-12-28 09:28:35.440448+00', 1);
INSERT INTO public.schema_migrations VALUES (26, 'allowances', 'fb4ebb02f33a22bfd89b63a01742aad80127a73d84d2b2b9c03b63db4f7ac285', '2026-12-28 09:28:35.446362+00', 1);
INSERT INTO public.schema_migrations VALUES (28, 'agents', 'ce739e40da61855c3ed26d10619ec8a4489aab1eebd822d79ed41bdd2e9dfc2f', '2026-12-28 09:28:35.451254+00', 1);
INSERT INTO public.schema_migrations VALUES (29, 'delivery_crashes', '340b751a277794838948ae4671e8a14625e3429a580b74d940b009b50cb2aa67', '2026-12-28 09:28:35.452394+00', 1);
INSERT INTO public.schema_migrations VALUES (30, 'access_versions', '7429cc61f23756d99c63c5be02113c010a684c2e9cd9462003dfc539cc48aed3', '2026-12-28 09:28:35.454695+00', 1);
INSERT INTO public.schema_migrations VALUES (31, 'person_keys', '15202f5779a856bba96fb5dffc7503751c167eb9b2495483ea3293b4c2aa4d46', '2026-12-28 09:28:35.468137+00', 1);
INSERT INTO public.schema_migrations VALUES (33, 'audit_frontier', '3792ad3c53772ac52504517cff24b342c3f28d8a2039ccc4431f2dc1f6170bcf', '2026-12-28 09:28:35.495818+00', 1);
INSERT INTO public.schema_migrations VALUES (35, 'failed_deliveries', 'f1985ab554bd7779d749aac8e734c620c99b5db0d6092ceea076621fbb2fa8c4', '2026-12-28 09:28:35.501468+00', 1);
INSERT INTO public.schema_migrations VALUES (34, 'routing', '3ca82cd6bb4fd100d317012df737a09ce7e9432e42313877c430c3f0b7743091', '2026-12-28 09:28:35.499123+00', 34);
INSERT INTO public.schema_migrations VALUES (20, 'named_policies', '0d6b96c23fba628cf11660dc774cb218af0d1c32e58fd3d978a3953ad078f1de', '2026-12-28 09:28:35.398021+00', 20);
INSERT INTO public.schema_migrations VALUES (32, 'local_accounts', '449e9347311bf3b841c2cb61f2a20d0c0d7fe870678874957b166ec71f5baa41', '2026-12-28 09:28:35.476762+00', 32);


--
-- Data for Name: session_renewals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES ('01a2bbfb-062d-75fe-97bb-540e73f0b755', '4f11879ade2f30871f0cb222ba547847687d51df09a3f1f36d6e82175e7c29af', 'CfDJ8FwI_s-eX8NBrVBdZoDNh083grXPEjJdHJ1AmIDp7U3ar6aPoeiixvhxQyywhLNStl1sRC9f0s-IG4yFAbCvqcczvQT36fSzTHK5Y3m60ebEJJEkm_rUnkdUq_D2FxbXzkONwde2RXIt7tL3uSFX_Az040rkm4aSQjniPl4pOgPWZkx7veSnJFPlotKG9mT0qQWKS46a16spbUX_QalRnYLP6ubYQ4gqaHTaw7_SfnHlVEXU42UAb5EbHYPphZZsJ6KXb-jFSCrJee_C3ij24uj-xzdlhpZyqSMDUQIiGLyxJLoBx4kTfErbiEYq3ZjYcggjU2Sn66anB_DhqZd9Xt1wQK1oH_mRjDZvnW1LLWC3MFcDl32cbWTz7RlEwilW5aUDKj33zZ4Z3npSpDVhjx65JphTJaNAIpUKuWM7mL-QpKz-4oBpwhvLWQc0pz8AsN_Q_0D_qORAJxPdwcPsYRbJ4egFGYdUeWhO251pKTpHyr1k2PYAqrLatg2PF_j8P9XYpgWIBaytrarq8GLSOvNikOW_oxGKxM3B-dOQzVKl512Aeej2dhpDqTZ2kiTo4Dx80YgyN5PAFO0-h4gC5jc3rrSWzCEooBOF_4ZwXGBv', '2026-12-28 09:28:40.246694+00', '2026-12-28 09:28:40.246694+00', '2026-12-28 17:28:40+00');


--
-- Data for Name: sign_in_attempts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signed_out_people; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signing_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signing_keys VALUES (1, '7dWqPzmaX5hM_ONem4nAdheVnUXkx8JCrExDB3fCQ0o', '{"kty":"EC","kid":"7dWqPzmaX5hM_ONem4nAdheVnUXkx8JCrExDB3fCQ0o","alg":"ES256","use":"sig","crv":"P-256","x":"xlhxKXZB4CqCTkqVOsF_RjUYxorzcXcQdEXfyNvkRT8","y":"T74VOLXJaoSSS-E2lyRjpI4RvOmnDCkn1hVib5Ln9ys"}', 'CfDJ8FwI/s+eX8NBrVBdZoDNh090EKbOW24en15o1spRKsSLfyvjG43CD9t0TDPzo5R4BV46+LJnoO4aPxXgWjROuZefI8x9MDIvacoBsAGtB4mAlh4/ygD9JRvnEgtK76AIxMBheOrnDClQOj3sEzvhXn/RGBFdp9At7Xf7H0RK86Jdb+P4hK+y5l2xWA7rOqVwEW6E98yCkRvISW5RNbF/zVjx7ET02BAqBdmCyZQC14r3jLgUkKs7ovaGtfYJERvjgj1RHfU4clC1X93iQ8G0l+Cu9DbqcgwJnTOvrgir/GQQ', '2026-12-28 09:28:36.512277+00');


--
-- Data for Name: token_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: user_preferences; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.user_preferences VALUES ('user:away@example.com', '{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":{"from":"2026-01-01T00:00:00.000Z","to":"2035-01-01T00:00:00.000Z","delegate":"user:dave"}}', '2026-12-28 09:28:39.303611+00', '2035-01-01 00:00:00+00');
INSERT INTO public.user_preferences VALUES ('user:carol@example.com', '{"channels":{"requested":["in-app"],"reminder":[]},"timeZone":null,"quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":null}', '2026-12-28 09:28:39.372733+00', NULL);


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.approval_audit_log_position_seq', 138, true);


--
-- Name: cluster_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.cluster_ids', 1, true);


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
-- Name: schema_migrations schema_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);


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


