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
    signed text NOT NULL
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
-- Name: person_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.person_names (
    name text NOT NULL COLLATE pg_catalog."C",
    since timestamp with time zone NOT NULL,
    until timestamp with time zone,
    person_id uuid NOT NULL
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
-- Data for Name: api_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.api_keys VALUES ('01a2b3ad-f573-787c-8c28-82cf1112a267', 'nightly', 'a78b3909ad3c4b7e97f4d6be9ee92a35c929c24b9db5e79f6cfd048f5c10da95', 'ak_diYEx', '{requester}', '{platform}', 'user:oliver', '2026-12-26 18:47:31.963+00', NULL, '2026-12-26 18:47:31.998+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: approval_allowances; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: approval_assignees; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', true, 3, '2026-12-26 18:47:38.021+00', '2035-12-24 18:47:38.021+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', true, 0, '2026-12-26 18:47:38.073+00', NULL, NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', true, 0, '2026-12-26 18:47:38.073+00', NULL, NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d65-7d47-9eb5-22215a85deb4', true, 1, '2026-12-26 18:47:38.085+00', '2035-12-24 18:47:38.085+00', NULL, 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', false, 1, '2026-12-26 18:47:38.092+00', NULL, '2026-12-26 18:47:38.1+00', 'role:approver');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', false, 1, '2026-12-26 18:47:38.092+00', NULL, '2026-12-26 18:47:38.1+00', 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', false, 1, '2026-12-26 18:47:38.159+00', NULL, '2026-12-26 18:47:38.19+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', false, 1, '2026-12-26 18:47:38.159+00', NULL, '2026-12-26 18:47:38.19+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', false, 1, '2026-12-26 18:47:38.159+00', NULL, '2026-12-26 18:47:38.19+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', false, 1, '2026-12-26 18:47:38.159+00', NULL, '2026-12-26 18:47:38.19+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', false, 1, '2026-12-26 18:47:38.223+00', NULL, '2026-12-26 18:47:38.233+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', false, 1, '2026-12-26 18:47:38.241+00', NULL, '2026-12-26 18:47:38.255+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', false, 1, '2026-12-26 18:47:38.241+00', NULL, '2026-12-26 18:47:38.255+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', false, 1, '2026-12-26 18:47:38.241+00', NULL, '2026-12-26 18:47:38.255+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', false, 1, '2026-12-26 18:47:38.241+00', NULL, '2026-12-26 18:47:38.255+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', true, 1, '2026-12-26 18:47:38.263+00', '2035-12-24 18:47:38.263+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', true, 1, '2026-12-26 18:47:38.263+00', '2035-12-24 18:47:38.263+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', true, 1, '2026-12-26 18:47:38.295+00', '2035-12-24 18:47:38.295+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', true, 1, '2026-12-26 18:47:38.295+00', '2035-12-24 18:47:38.295+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', true, 1, '2026-12-26 18:47:38.314+00', '2035-12-24 18:47:38.314+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', true, 1, '2026-12-26 18:47:38.314+00', '2035-12-24 18:47:38.314+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', true, 1, '2026-12-26 18:47:38.314+00', '2035-12-24 18:47:38.314+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', true, 1, '2026-12-26 18:47:38.337+00', '2035-12-24 18:47:38.337+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', true, 1, '2026-12-26 18:47:38.337+00', '2035-12-24 18:47:38.337+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', true, 1, '2026-12-26 18:47:38.337+00', '2035-12-24 18:47:38.337+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', true, 1, '2026-12-26 18:47:38.356+00', '2035-12-24 18:47:38.356+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', true, 1, '2026-12-26 18:47:38.356+00', '2035-12-24 18:47:38.356+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', false, 1, '2026-12-26 18:47:38.356+00', '2035-12-24 18:47:38.356+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', true, 1, '2026-12-26 18:47:38.392+00', '2035-12-24 18:47:38.392+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', true, 1, '2026-12-26 18:47:38.392+00', '2035-12-24 18:47:38.392+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', true, 1, '2026-12-26 18:47:38.392+00', '2035-12-24 18:47:38.392+00', NULL, 'user:jürgen@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', false, 1, '2026-12-26 18:47:38.392+00', '2035-12-24 18:47:38.392+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', true, 1, '2026-12-26 18:47:38.418+00', '2035-12-24 18:47:38.418+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', false, 1, '2026-12-26 18:47:38.447+00', '2035-12-24 18:47:38.447+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', false, 1, '2026-12-26 18:47:38.447+00', '2035-12-24 18:47:38.447+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', true, 1, '2026-12-26 18:47:38.447+00', '2035-12-24 18:47:38.447+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', true, 1, '2026-12-26 18:47:38.447+00', '2035-12-24 18:47:38.447+00', NULL, 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', false, 1, '2026-12-26 18:47:38.47+00', NULL, '2026-12-26 18:47:38.502+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', false, 1, '2026-12-26 18:47:38.47+00', NULL, '2026-12-26 18:47:38.502+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', false, 1, '2026-12-26 18:47:38.47+00', NULL, '2026-12-26 18:47:38.502+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', false, 1, '2026-12-26 18:47:38.47+00', NULL, '2026-12-26 18:47:38.502+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', false, 1, '2026-12-26 18:47:38.47+00', NULL, '2026-12-26 18:47:38.502+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', true, 1, '2026-12-26 18:47:38.553+00', '2035-12-24 18:47:38.553+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', false, 1, '2026-12-26 18:47:38.562+00', NULL, '2026-12-26 18:47:38.572+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', false, 1, '2026-12-26 18:47:38.562+00', NULL, '2026-12-26 18:47:38.572+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', true, 1, '2026-12-26 18:47:38.581+00', '2035-12-24 18:47:38.581+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', true, 1, '2026-12-26 18:47:38.581+00', '2035-12-24 18:47:38.581+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', true, 1, '2026-12-26 18:47:38.581+00', '2035-12-24 18:47:38.581+00', NULL, 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', true, 1, '2026-12-26 18:47:38.581+00', '2035-12-24 18:47:38.581+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f6a-7001-b579-bb0d88b94462', false, 1, '2026-12-26 18:47:38.602+00', NULL, '2026-12-26 18:47:38.615+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f90-7d2d-977a-aab425600c81', false, 1, '2026-12-26 18:47:38.64+00', NULL, '2026-12-26 18:47:38.647+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f0e-7658-a20b-c2bba948bba5', false, 1, '2026-12-26 18:47:38.51+00', NULL, '2026-12-26 18:47:38.943+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f16-74a2-993d-1488e33b24d6', false, 1, '2026-12-26 18:47:38.519+00', NULL, '2026-12-26 18:47:38.944+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', false, 1, '2026-12-26 18:47:38.537+00', NULL, '2026-12-26 18:47:39.741+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f9e-7007-a4e9-754643871eae', false, 1, '2026-12-26 18:47:38.654+00', NULL, '2026-12-26 18:47:38.668+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', false, 1, '2026-12-26 18:47:38.683+00', NULL, '2026-12-26 18:47:38.69+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', false, 1, '2026-12-26 18:47:38.704+00', NULL, '2026-12-26 18:47:38.704+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0fe0-73c3-9590-23148972d679', true, 1, '2026-12-26 18:47:38.72+00', '2035-12-24 18:47:38.72+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', false, 1, '2026-12-26 18:47:38.727+00', NULL, '2026-12-26 18:47:38.734+00', 'user:ann@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', true, 1, '2026-12-26 18:47:38.749+00', '2035-12-24 18:47:38.749+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', false, 1, '2026-12-26 18:47:38.749+00', '2035-12-24 18:47:38.749+00', NULL, 'user:list@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', true, 1, '2026-12-26 18:47:38.769+00', '2035-12-24 18:47:38.769+00', NULL, 'user:away@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', true, 1, '2026-12-26 18:47:38.769+00', '2035-12-24 18:47:38.769+00', NULL, 'user:dave');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', false, 1, '2026-12-26 18:47:38.78+00', NULL, '2026-12-26 18:47:38.797+00', 'group:platform');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', false, 1, '2026-12-26 18:47:38.78+00', NULL, '2026-12-26 18:47:38.797+00', 'group:security');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', false, 1, '2026-12-26 18:47:38.78+00', NULL, '2026-12-26 18:47:38.797+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', false, 1, '2026-12-26 18:47:38.78+00', NULL, '2026-12-26 18:47:38.797+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', false, 1, '2026-12-26 18:47:38.804+00', NULL, '2026-12-26 18:47:38.811+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', false, 1, '2026-12-26 18:47:38.818+00', NULL, '2026-12-26 18:47:38.825+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', false, 1, '2026-12-26 18:47:38.834+00', NULL, '2026-12-26 18:47:38.848+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', true, 1, '2026-12-26 18:47:38.553+00', '2035-12-24 18:47:38.553+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', true, 1, '2026-12-26 18:47:38.949+00', '2035-12-24 18:47:38.949+00', NULL, 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', true, 1, '2026-12-26 18:47:38.949+00', '2035-12-24 18:47:38.949+00', NULL, 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', false, 1, '2026-12-26 18:47:38.996+00', NULL, '2026-12-26 18:47:39.037+00', 'user:bob@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', false, 1, '2026-12-26 18:47:38.537+00', NULL, '2026-12-26 18:47:39.741+00', 'user:carol@example.com');
INSERT INTO public.approval_assignees VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', true, 1, '2026-12-26 18:47:45.56+00', '2026-12-26 18:47:48.56+00', NULL, 'user:nobody');


--
-- Data for Name: approval_audit_log; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', 1, '2026-12-26 18:47:38.021+00', 1, '776', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"9C7CBNVJgtHF3WB3xVC5hA==","event":{"id":"01a2b3ae-0d24-7894-83ab-aa4fee58a8fd","request":{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.021Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0d24-7894-83ab-aa4fee58a8fd","version":1,"type":"requested","at":"2026-12-26T18:47:38.021Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"b28956b08a66a77f689aea469c60d4fecddabb3f7a103fa26015628a372fe159"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fa6c222c30cd4730d3afb46f27faa09cd22525ade7765ab311891cd5dc90f1ee', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', 1, '2026-12-26 18:47:38.073+00', 2, '777', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"u9LltOTiVIt6K6soP4XaOA==","event":{"id":"01a2b3ae-0d58-7370-ab96-d2fa7b0c5862","request":{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":null,"autoApproval":null}}', '{"approvalId":"01a2b3ae-0d58-7370-ab96-d2fa7b0c5862","version":1,"type":"requested","at":"2026-12-26T18:47:38.073Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d84810bd5d56ada065da4c0eaaffdb159b0a4192e4c844a10a297377cabdd7f9"}', '0000000000000000000000000000000000000000000000000000000000000000', '68e5601ebbb26add4aa24dcc5d23197f9a15134c334886fb15246123b3abc664', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d65-7d47-9eb5-22215a85deb4', 1, '2026-12-26 18:47:38.085+00', 3, '778', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"SU44pNqiaUWMkwhzrQnW8A==","event":{"id":"01a2b3ae-0d65-7d47-9eb5-22215a85deb4","request":{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.085Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0d65-7d47-9eb5-22215a85deb4","version":1,"type":"requested","at":"2026-12-26T18:47:38.085Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"568e066e2476f7c65db84477c35f8c43e7ced1f3e334aeb079bde49baa471e3f"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f647221c65594421148e1f6e17c95960e483d153eb8c947030602de48ae7b597', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 1, '2026-12-26 18:47:38.092+00', 4, '779', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JxwARn1lJHfu+9849YGovw==","event":{"id":"01a2b3ae-0d6c-7137-8662-7dab7bf9813e","request":{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.092Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0d6c-7137-8662-7dab7bf9813e","version":1,"type":"requested","at":"2026-12-26T18:47:38.092Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"1e43759dfe3373eab5f6b9092791c2c050e1d4803d35b4c3a689c99e9d023367"}', '0000000000000000000000000000000000000000000000000000000000000000', '31e69d3c8ece4a18b7e51dbc9cf2297505481a9e0a818673befbedd3b9c720af', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 2, '2026-12-26 18:47:38.1+00', 5, '780', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"S/cZG1jfipwbp7rkyYiRQg==","event":{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[]}}', '{"approvalId":"01a2b3ae-0d6c-7137-8662-7dab7bf9813e","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.100Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"869946c3e6432dd2c263aac0096ed61e06ae8135e2b0dbfda8b5e0fa70d60a8c"}', '31e69d3c8ece4a18b7e51dbc9cf2297505481a9e0a818673befbedd3b9c720af', 'a02dcf8f650114f955007324e47ec399d1a2a1e180201677acfeb26089a31993', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 3, '2026-12-26 18:47:38.1+00', 6, '780', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"SMZSwQITW68+47XwWMOVRQ==","event":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0d6c-7137-8662-7dab7bf9813e","version":3,"type":"decided","at":"2026-12-26T18:47:38.100Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"d8dca318e9832f1c74c6dbbc0cfcef0cbdd9a3705da4838ba55f3c7d0966ac86"}', 'a02dcf8f650114f955007324e47ec399d1a2a1e180201677acfeb26089a31993', '8cd7f2a4476f523a7d30a7008d778c45231d2db1da49d69f75d2abb6a5db19f9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 2, '2026-12-26 18:47:38.3+00', 23, '796', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"AZnO43a/3pZTi9VcU3Z+NQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.300Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"8346c0afab868fd0ffd04fc86dc1c17221f44f70abc65d197b9f7774743f1d68"}', '8a739734663e59122e1c2c1312d4d9cb49183d303aebea6a41d0614421113fbc', '1e82b54b97699fdbde576ebbd8b1c81bd4fc4e539f19d0d298e7be2ea09ac612', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', 3, '2026-12-26 18:47:39.037+00', 102, '879', 'decided', NULL, '{"approvalId":"01a2b3ae-10f4-74b3-a28b-066b5597df77","version":3,"type":"decided","at":"2026-12-26T18:47:39.037Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"0fab50d1fa98139abe35605f6a36ad55643efb5cba7f952de0459a9848d86d76"}', '3619cbd225ea8b0092e929c13c34f6348d3132049ee4eaa641ad4eb4587f6735', 'adedb7a011cab9e29279181be9dc7ac229dc434732d60f9bb2350b2a6e53102f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 1, '2026-12-26 18:47:38.159+00', 7, '782', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"WIeOPBvLnqwLS/K90K9cNg==","event":{"id":"01a2b3ae-0daf-787d-99f3-55200fce4806","request":{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.159Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0daf-787d-99f3-55200fce4806","version":1,"type":"requested","at":"2026-12-26T18:47:38.159Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e0f888f569c4b8b363e3c3e92d68815a7a58c3ec79f2a614ce1627744483564f"}', '0000000000000000000000000000000000000000000000000000000000000000', '600bc9c55aa4e700988cba3cadd47ed689e6f64ecd27e1fb1d5bbd1477557afe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 2, '2026-12-26 18:47:38.167+00', 8, '783', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jpTFg8QuB+pa7H6kHAXOFA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2b3ae-0daf-787d-99f3-55200fce4806","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.167Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"b66a19302e2797186e29f79c50236ff11d9565b1536c7b781eee9de034a212a1"}', '600bc9c55aa4e700988cba3cadd47ed689e6f64ecd27e1fb1d5bbd1477557afe', 'da94e6eb3f3a42fcf7ce3143734558338d87dcde6d995e92e72a9749b0dc6e8f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 3, '2026-12-26 18:47:38.19+00', 9, '784', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"PPWn8au4YGTcVjsUtRbOXQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2b3ae-0daf-787d-99f3-55200fce4806","version":3,"type":"vote-cast","at":"2026-12-26T18:47:38.190Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"e2f18d871b3afe8adf7b120022277b016d7703e17123f5a8a66b764cd13e2252"}', 'da94e6eb3f3a42fcf7ce3143734558338d87dcde6d995e92e72a9749b0dc6e8f', 'b7e039c795bde0f0436c58b92df1964399874e1d1d705f9719a1f1e61b02d503', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 4, '2026-12-26 18:47:38.19+00', 10, '784', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"51HN8ztZ72PTOiypwkW0Sw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"}}}', '{"approvalId":"01a2b3ae-0daf-787d-99f3-55200fce4806","version":4,"type":"decided","at":"2026-12-26T18:47:38.190Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"9a74e3323a861bbd81b30cb4c8eea9b8e6c9de913680593a0346d1ed9ff0d40a"}', 'b7e039c795bde0f0436c58b92df1964399874e1d1d705f9719a1f1e61b02d503', '7d589a56ac3f940f82c9a92881971dbe6307a667fe9ef0dc3b32416543859445', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 5, '2026-12-26 18:47:38.21+00', 11, '785', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"RACX+yoEo/jWpU/RvUaZoQ==","event":{"by":"user:ann@example.com","text":"After the decision"}}', '{"approvalId":"01a2b3ae-0daf-787d-99f3-55200fce4806","version":5,"type":"commented","at":"2026-12-26T18:47:38.210Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"04037c3a1ae7a8e614cb245db2e94120aeb6cebf5a6dec19c4b9d325f81d6a18"}', '7d589a56ac3f940f82c9a92881971dbe6307a667fe9ef0dc3b32416543859445', 'dfc22ce40aadd737d1bb8ff71d8ea5996ba0eee65bfd0b9b0c1e3eea3250931b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', 1, '2026-12-26 18:47:38.223+00', 12, '786', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"EdJpiNcWorpQzohiSOdE+g==","event":{"id":"01a2b3ae-0def-7c44-9731-617c3953278c","request":{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.223Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0def-7c44-9731-617c3953278c","version":1,"type":"requested","at":"2026-12-26T18:47:38.223Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"6c057a07ffce2517d3162e3ec8a2ef70956106bbc3f11c7b520b61769b6efffe"}', '0000000000000000000000000000000000000000000000000000000000000000', 'bac2cf8bdcb19e2bbe3687c0287eab1b1554f510010ec17a0ced7af1b452e60a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', 2, '2026-12-26 18:47:38.233+00', 13, '787', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4B2XEMtUCQE5Uv90CU3YXA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0def-7c44-9731-617c3953278c","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.233Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"878c4c79b4e6e6f145bc0dc70b20a156e76b9c63ed5cc680513200007aa45e50"}', 'bac2cf8bdcb19e2bbe3687c0287eab1b1554f510010ec17a0ced7af1b452e60a', '10b1aa3681c7647627e4f826d152000443a21728cec636c18c9b9c86988f5edc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', 3, '2026-12-26 18:47:38.233+00', 14, '787', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"vSjj2lsdS7Rrmg9u/OdzfA==","event":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null}}', '{"approvalId":"01a2b3ae-0def-7c44-9731-617c3953278c","version":3,"type":"decided","at":"2026-12-26T18:47:38.233Z","verdict":null,"outcome":"rejected","cause":"votes","stage":null,"payloadHash":"4dba1649f75d954692670f869198294b9691c00ef6ae6437e71286de9bab71d5"}', '10b1aa3681c7647627e4f826d152000443a21728cec636c18c9b9c86988f5edc', '9a315ef0db398e5adfa175cbc8272d2db17c6a63e466fa69feaa28697b049347', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 1, '2026-12-26 18:47:38.241+00', 15, '788', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ljv8HUYUc/Cf2qSbbiXdrw==","event":{"id":"01a2b3ae-0e02-7a44-ae86-cb6487a992c8","request":{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.241Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e02-7a44-ae86-cb6487a992c8","version":1,"type":"requested","at":"2026-12-26T18:47:38.241Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"173f265fccf8ebdb6021bc5732b077b70ed82a85ec98a8a78f4177626e0908cb"}', '0000000000000000000000000000000000000000000000000000000000000000', '18ff4519ede4d14510d57db79ad2d541795c4625c989fe7b787e5c03b2656d46', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 2, '2026-12-26 18:47:38.249+00', 16, '789', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jQVpu5BWLwgJplfB3F5Cew==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2b3ae-0e02-7a44-ae86-cb6487a992c8","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.249Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"3ac5480b3527e4877f820f3f1f068db633d587715b931b754328339150f6f73d"}', '18ff4519ede4d14510d57db79ad2d541795c4625c989fe7b787e5c03b2656d46', '351c7d639461f9a8ab1d3ca904c9c11089db3a95b4b7244518d6825aab274944', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 3, '2026-12-26 18:47:38.255+00', 17, '790', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ovi1kHwtYdLUmELT+uPKew==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2b3ae-0e02-7a44-ae86-cb6487a992c8","version":3,"type":"vote-cast","at":"2026-12-26T18:47:38.255Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"617dc069fbe43873ba117e3ba0288e34179bc2935152f7d5e0ddc9accdb0689a"}', '351c7d639461f9a8ab1d3ca904c9c11089db3a95b4b7244518d6825aab274944', '79317194400cce9449dff9ec97e9b553978238240103af486fd98545905803ee', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, '2026-12-26 18:47:38.255+00', 18, '790', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"DEk45LDU2pnIvbsEzB9vWg==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0e02-7a44-ae86-cb6487a992c8","version":4,"type":"decided","at":"2026-12-26T18:47:38.255Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"b3bfb49374d67f3725be700116d5af847ebbb1782a073c627ec076b076a4b3a2"}', '79317194400cce9449dff9ec97e9b553978238240103af486fd98545905803ee', '38c34b601a39012c63c51b87e1bb895dbbef87e3eac819fd18b5ab2e47f0d090', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 1, '2026-12-26 18:47:38.263+00', 19, '791', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"elsDOapdLajYLkoYhbPfMw==","event":{"id":"01a2b3ae-0e17-7afc-b637-0c2cf42efef3","request":{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.263Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e17-7afc-b637-0c2cf42efef3","version":1,"type":"requested","at":"2026-12-26T18:47:38.263Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d072a169ac0248b1dd22aba8432e15e930ff1bdbcaf20a0f0db55571599b0727"}', '0000000000000000000000000000000000000000000000000000000000000000', 'ec7b7ffcf9304ab3841d3ba33e0697f30e8dae45be74973d56d8fabaed8dd79b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 2, '2026-12-26 18:47:38.276+00', 20, '793', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"15EInFiK/u0hYAQLEdEf8Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0e17-7afc-b637-0c2cf42efef3","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.276Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"fabf4c5d839b3ada82a55645eefcadc3aad97259d6ffab44099bc34727974d57"}', 'ec7b7ffcf9304ab3841d3ba33e0697f30e8dae45be74973d56d8fabaed8dd79b', 'f3c19e0b40cc445c2429be0723bbd0615112b7ad1ecadbc0dd8069e2f85b8c11', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 3, '2026-12-26 18:47:38.286+00', 21, '794', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"j9mrwGsFVGtul7GcdpCM4g==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2b3ae-0e17-7afc-b637-0c2cf42efef3","version":3,"type":"vote-retracted","at":"2026-12-26T18:47:38.286Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"b8a75027dd1d9a55bddfb810dca8f6d210f4c6aba28df98dd2070f77d8173464"}', 'f3c19e0b40cc445c2429be0723bbd0615112b7ad1ecadbc0dd8069e2f85b8c11', 'b7e7aaf56fcb1428ba1b92a828a75b37b14565a184af357922b7917037c30943', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 1, '2026-12-26 18:47:38.295+00', 22, '795', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"b7j1gWQUv6zmV/oQJqTjmg==","event":{"id":"01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6","request":{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.295Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6","version":1,"type":"requested","at":"2026-12-26T18:47:38.295Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7da564082e145433ee9323b69fd8f80f95cbf1bbc9b94482a893fab0694465fe"}', '0000000000000000000000000000000000000000000000000000000000000000', '8a739734663e59122e1c2c1312d4d9cb49183d303aebea6a41d0614421113fbc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 3, '2026-12-26 18:47:38.304+00', 24, '797', 'vote-retracted', '{"type":"vote-retracted","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"K2CK9X63KSFBMQdgMFvEtw==","event":{"by":"user:bob@example.com","stage":0}}', '{"approvalId":"01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6","version":3,"type":"vote-retracted","at":"2026-12-26T18:47:38.304Z","verdict":null,"outcome":null,"cause":null,"stage":0,"payloadHash":"054c25e74b644f946c1177b23d60ea787e6e822d42dc559c28b6ace4963b80f2"}', '1e82b54b97699fdbde576ebbd8b1c81bd4fc4e539f19d0d298e7be2ea09ac612', 'e4bfd97fa05cb2ed168736475145b2a720184ae0469d0bcabc8e52f8d9d0516d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 4, '2026-12-26 18:47:38.309+00', 25, '798', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"38XNEplP4qlLAsB9+id8ew==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6","version":4,"type":"vote-cast","at":"2026-12-26T18:47:38.309Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"1d3c6fabfd275b362bbb461e569e404a747a58dc5152449bbb3cdfcdc5685dc4"}', 'e4bfd97fa05cb2ed168736475145b2a720184ae0469d0bcabc8e52f8d9d0516d', '690180872ce20a8b0f13bca82a015148abd2f6bf4df1cabcaaf5f491d5a17148', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', 1, '2026-12-26 18:47:38.314+00', 26, '799', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"TKnJpFf7BzIywPn2s43hyQ==","event":{"id":"01a2b3ae-0e4b-77d4-807a-eb544400a5af","request":{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.314Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e4b-77d4-807a-eb544400a5af","version":1,"type":"requested","at":"2026-12-26T18:47:38.314Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"53e333f7578188f8fc2a9b785a2c036c4902ae333b24ea1c3040a737b3e1508e"}', '0000000000000000000000000000000000000000000000000000000000000000', '8fd95b6017fca889e0228474eb66dc5a58914a62d0106270f2688d178a36d3d2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', 2, '2026-12-26 18:47:38.324+00', 27, '800', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"V2WGBrz6iTEU7l7+79snvg==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2b3ae-0e4b-77d4-807a-eb544400a5af","version":2,"type":"delegated","at":"2026-12-26T18:47:38.324Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"e16b358c5bb83c80aa65d08b0cf8d8d86cd0f8a520d01865b432f58f44844b07"}', '8fd95b6017fca889e0228474eb66dc5a58914a62d0106270f2688d178a36d3d2', '0e996ca75c40fa4234a9d7ac042cefda7a4331df1b7ee4ce03ebf83d229274bd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 1, '2026-12-26 18:47:38.337+00', 28, '801', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jNsxPKLAgxmfdtlQr6wTTA==","event":{"id":"01a2b3ae-0e61-710d-aa1c-bf5a481a6e03","request":{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.337Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e61-710d-aa1c-bf5a481a6e03","version":1,"type":"requested","at":"2026-12-26T18:47:38.337Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"99765a65355224b6c34aca5758a9b1b7cd95948bee22a287649183b27032d22d"}', '0000000000000000000000000000000000000000000000000000000000000000', '30c6758fb60624b779003e1577cb94228e996535fe85f3429a7db82660163af8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 2, '2026-12-26 18:47:38.342+00', 29, '802', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"VgANBR0JDZzMOv27pevcQw==","event":{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2b3ae-0e61-710d-aa1c-bf5a481a6e03","version":2,"type":"delegated","at":"2026-12-26T18:47:38.342Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"229d5ad942516672e9eac8bca7f336681513fa30c4c4476e4bb476716359c908"}', '30c6758fb60624b779003e1577cb94228e996535fe85f3429a7db82660163af8', '61dc61f7fbfca7da7bd841ccb4cbc886b7e54a84ce18bdec8d44ac14d008fa6c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 3, '2026-12-26 18:47:38.346+00', 30, '803', 'vote-cast', '{"type":"vote-cast","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"Nw8pxv8Q6tcuqeDYsCnlQw==","event":{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2b3ae-0e61-710d-aa1c-bf5a481a6e03","version":3,"type":"vote-cast","at":"2026-12-26T18:47:38.346Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"320112d52441f63b511fe9a6d0c001a291960d4549d419374332dcf6cba6255e"}', '61dc61f7fbfca7da7bd841ccb4cbc886b7e54a84ce18bdec8d44ac14d008fa6c', '7d170cd1f9ff9cc207a1a4aefeb5419b16a8664cb5a056da19d302728e21a454', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 1, '2026-12-26 18:47:38.356+00', 31, '804', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"qE4uJT3amStii5qzbOG0UQ==","event":{"id":"01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1","request":{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.356Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1","version":1,"type":"requested","at":"2026-12-26T18:47:38.356Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"15c5ecf71f9c1d00a19deb0d52c8e87c1e267ad6d6d71ec4fb98dc8b8aa65933"}', '0000000000000000000000000000000000000000000000000000000000000000', '31e7305ab630e347a771cea0222f61f1f906fc394e345aedfcb80578ed965668', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 2, '2026-12-26 18:47:38.363+00', 32, '806', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"xnaqT9T7GlKSUmg5GLRVVQ==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1","version":2,"type":"delegated","at":"2026-12-26T18:47:38.363Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"83dba31a1d5acf90dd8b72e7258bb469624111fa60491cadffd7c87ac46eb932"}', '31e7305ab630e347a771cea0222f61f1f906fc394e345aedfcb80578ed965668', '2e18dba79cf2ce518ca03af1a2bf66a7debed42d53b31e5c5bfe50b5d98698a0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 3, '2026-12-26 18:47:38.372+00', 33, '807', 'delegation-revoked', '{"type":"delegation-revoked","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"v3dVuAbN6ibL/sAx9z1BrQ==","event":{"from":"user:bob@example.com","to":"user:dave"}}', '{"approvalId":"01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1","version":3,"type":"delegation-revoked","at":"2026-12-26T18:47:38.372Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5ef5ddc0e201b947b85f03b7b6e8dd4b0ceed1e79453c6f51601f1a2dc1a2e71"}', '2e18dba79cf2ce518ca03af1a2bf66a7debed42d53b31e5c5bfe50b5d98698a0', 'c42d5f133126ebab9ef96ffdff57c4f059aca8b8745bcecf5dfd3b45cdfd0ebd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 4, '2026-12-26 18:47:38.386+00', 34, '809', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"jXaRmYnNhkW2rn6sOw4Wpw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1","version":4,"type":"vote-cast","at":"2026-12-26T18:47:38.386Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"f6fd9aea46705121df65f7af87509adbd2acc34fb7551bb104a9000f0b55d6ee"}', 'c42d5f133126ebab9ef96ffdff57c4f059aca8b8745bcecf5dfd3b45cdfd0ebd', '79ed2b7a7299c4e8d7ed5eea4cad75e7981778022a28d2e1d6eb8ef90e7a9265', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', 1, '2026-12-26 18:47:38.392+00', 35, '810', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7GepXAMi49+13G+7GoA+2A==","event":{"id":"01a2b3ae-0e98-7a51-bf88-5915292b8605","request":{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.392Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0e98-7a51-bf88-5915292b8605","version":1,"type":"requested","at":"2026-12-26T18:47:38.392Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"215da7526c8452533e1d4ac6d291d24b2a8d33188c298af7c802182c8c6c6552"}', '0000000000000000000000000000000000000000000000000000000000000000', '393d50fece28f6e5cb25232a5433a78aa2f7e13974bdd1ee67ab2251ef3772f9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', 2, '2026-12-26 18:47:38.398+00', 36, '811', 'delegated', '{"type":"delegated","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"C736ZdhoNGqbwGilCOu4bA==","event":{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"automatic":false}}', '{"approvalId":"01a2b3ae-0e98-7a51-bf88-5915292b8605","version":2,"type":"delegated","at":"2026-12-26T18:47:38.398Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"f665d5c2543e46be52d9f6e8e8cab98a363df67742b1920bc4185e7f71573fb6"}', '393d50fece28f6e5cb25232a5433a78aa2f7e13974bdd1ee67ab2251ef3772f9', '67f62c45f9582c6355b9d9676d7cd09dd4ea3228788c780eafeda413c2129ab5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', 3, '2026-12-26 18:47:38.405+00', 37, '812', 'delegated', '{"type":"delegated","actor":"user:dave","channel":"api","address":"127.0.0.1","key":null,"salt":"p90xaYK/8XvGqDFlK9mWXA==","event":{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"automatic":false}}', '{"approvalId":"01a2b3ae-0e98-7a51-bf88-5915292b8605","version":3,"type":"delegated","at":"2026-12-26T18:47:38.405Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c3cda7ad142c8d311cbf0260b9ea30975a98ace769c9dc5541e71a2810cb3a8e"}', '67f62c45f9582c6355b9d9676d7cd09dd4ea3228788c780eafeda413c2129ab5', 'ef602a37567a51979f7057009f7243227dc67a01be0d0688c1a3ce55781c6d2e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', 4, '2026-12-26 18:47:38.412+00', 38, '813', 'vote-cast', '{"type":"vote-cast","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"fvtoSgQaQbIigPbmNeKM2g==","event":{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"]}}', '{"approvalId":"01a2b3ae-0e98-7a51-bf88-5915292b8605","version":4,"type":"vote-cast","at":"2026-12-26T18:47:38.412Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"ac78e2c59f06606e3baad0c5bde1fef1460e1c696fc6e3548410878cd591bd1a"}', 'ef602a37567a51979f7057009f7243227dc67a01be0d0688c1a3ce55781c6d2e', 'a886027f77c899ac6b28cb871222eeeb208503a1cb635289eb7c90cbeefee040', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', 1, '2026-12-26 18:47:38.418+00', 39, '814', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"JMRlR24ce35PV4QTbVuUTg==","event":{"id":"01a2b3ae-0eb2-7c57-bcee-790789c38868","request":{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.418Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0eb2-7c57-bcee-790789c38868","version":1,"type":"requested","at":"2026-12-26T18:47:38.418Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2d0089ebe10e6155d62e5775ab2da01982c7bd414c07f5b4814e2c374f267420"}', '0000000000000000000000000000000000000000000000000000000000000000', 'dcb260e96611157bc3b3f4721fecd623a4af93a88c146a1041aa65f265ff7cf3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', 2, '2026-12-26 18:47:38.426+00', 40, '815', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"f1opVnH8B6JmD1gt73monA==","event":{"by":"user:ann@example.com","text":"Please look"}}', '{"approvalId":"01a2b3ae-0eb2-7c57-bcee-790789c38868","version":2,"type":"commented","at":"2026-12-26T18:47:38.426Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"68af1922f32a5287ccb2b5a85ebd0875f92f7371b726fa752fe061430ed0f79f"}', 'dcb260e96611157bc3b3f4721fecd623a4af93a88c146a1041aa65f265ff7cf3', 'f4780368af5bb0761dfddc692aad4239f47e1ed10f1a5634b020ffb0fdb650e3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', 3, '2026-12-26 18:47:38.432+00', 41, '816', 'commented', '{"type":"commented","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"w+uhwzkLqnK7fWf5AoCvow==","event":{"by":"user:bob@example.com","text":"Why now?\nSecond line"}}', '{"approvalId":"01a2b3ae-0eb2-7c57-bcee-790789c38868","version":3,"type":"commented","at":"2026-12-26T18:47:38.432Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0255ddf7fd6daf66b470d151cd183a137103844ac257604abd1b20ac9e8977da"}', 'f4780368af5bb0761dfddc692aad4239f47e1ed10f1a5634b020ffb0fdb650e3', '8c33cb86a41b770c0989d3be4d3f8a34bb5e693e05def3920530b307371cfb45', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', 4, '2026-12-26 18:47:38.437+00', 42, '817', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"0wbYGRygXHRxXtwODUguqQ==","event":{"by":"user:ann@example.com","text":"Because ‘of’ it"}}', '{"approvalId":"01a2b3ae-0eb2-7c57-bcee-790789c38868","version":4,"type":"commented","at":"2026-12-26T18:47:38.437Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7a9c61f71d6eaf1d74dc47d2bca20fe2c4a710545300f49f52f6449f97cc0d13"}', '8c33cb86a41b770c0989d3be4d3f8a34bb5e693e05def3920530b307371cfb45', '2313efc7d3d6f191b29e6de21235ee7dd1a4f6ba6e807760758d17764c3cdb04', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 1, '2026-12-26 18:47:38.447+00', 43, '819', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"+MFCBH5xgNMoa1lPpnKFSg==","event":{"id":"01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9","request":{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.447Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9","version":1,"type":"requested","at":"2026-12-26T18:47:38.447Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"45592b3967f32e1e52f80cbcda68b99c4f021a55c942c88dbc65941dec968e29"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a6721bdd821313774fb413b8029d64c56bbc1c0d48cd678e2ec6e898fc58199b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 2, '2026-12-26 18:47:38.454+00', 44, '820', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"8gmDI6r8bluCkqe+jZyvmQ==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.454Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"3c924b8a1ee0f7ef9f965f8fc1d2f2171501b0266970ddd47a7c21f49b97c70a"}', 'a6721bdd821313774fb413b8029d64c56bbc1c0d48cd678e2ec6e898fc58199b', 'fc3f8687a2cb40ceef5e82427c8f89ce7ecd5b850e2a7a375986c44ab570a92c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 3, '2026-12-26 18:47:38.454+00', 45, '820', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"RloB86uD18ZnfLjiOssuQg==","event":{"stage":1}}', '{"approvalId":"01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9","version":3,"type":"stage-opened","at":"2026-12-26T18:47:38.454Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"f729c8a241c9b25cdf767778b1fe819478638cc51344c618fc1cfece42bcb7d5"}', 'fc3f8687a2cb40ceef5e82427c8f89ce7ecd5b850e2a7a375986c44ab570a92c', 'bed467debc5a63df516cd5129497cf2be86c4e6495416312098cf16c7229f20a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 1, '2026-12-26 18:47:38.47+00', 46, '821', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Z2LesGq7fWSfL25vwC/orw==","event":{"id":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","request":{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.470Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":1,"type":"requested","at":"2026-12-26T18:47:38.470Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"ba98d4e51e223f2449f809191ffe1d60fa8d32a705cb90135578a17cd26c2dbf"}', '0000000000000000000000000000000000000000000000000000000000000000', 'cd10d06ab23e153d3a0facdc53551bafefa5aa2592e7fb44796a0c4a490783de', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 2, '2026-12-26 18:47:38.476+00', 47, '822', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"LLGSWjgB4aP+JFPWX5iuaA==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.476Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"27f06d38d69bd5bc62c56fd4e6240b9b06fc92dde0a5589daf8b87230130aef1"}', 'cd10d06ab23e153d3a0facdc53551bafefa5aa2592e7fb44796a0c4a490783de', '53b627cc38fa8d4970a8cc9ca7966662c1222bc1677f6f71754c34bf269eddf2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 3, '2026-12-26 18:47:38.476+00', 48, '822', 'stage-opened', '{"type":"stage-opened","actor":null,"channel":null,"address":null,"key":null,"salt":"FBs2ei62ul/FmMzL/5+/Yw==","event":{"stage":1}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":3,"type":"stage-opened","at":"2026-12-26T18:47:38.476Z","verdict":null,"outcome":null,"cause":null,"stage":1,"payloadHash":"be4295fcac69d083204057c0911fcc7fc0bb6bc30a8026f99a6e559ae6cf1257"}', '53b627cc38fa8d4970a8cc9ca7966662c1222bc1677f6f71754c34bf269eddf2', '7c4c42672554670b98892efa00d68396f8813d49e656140a31544c72a7eb27d5', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 4, '2026-12-26 18:47:38.493+00', 49, '824', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"84VMMMxS8UlmZ9lCGDW26g==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[]}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":4,"type":"vote-cast","at":"2026-12-26T18:47:38.493Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"b1c527b50fad9fad5a721248016840f124477785c24ddad4fcad9be848a921b0"}', '7c4c42672554670b98892efa00d68396f8813d49e656140a31544c72a7eb27d5', '8476beaddab7dd50ad25859d0952d300b51df285ec122146b4c768962293d97b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 5, '2026-12-26 18:47:38.502+00', 50, '825', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7vSKaAWrgk9H4EyQVvqkGg==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":5,"type":"vote-cast","at":"2026-12-26T18:47:38.502Z","verdict":"approve","outcome":null,"cause":null,"stage":1,"payloadHash":"79d66ba268a7229e73d49be3543f20133024264a52e8aeb9b67c6f794dc22a5b"}', '8476beaddab7dd50ad25859d0952d300b51df285ec122146b4c768962293d97b', '09679e3af5bd5fbd3f55aa9b9321317d761c17132cc836fa1b13878ff2ef569e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, '2026-12-26 18:47:38.502+00', 51, '825', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"hCc8foh8gZsN3WHsa0Fk5Q==","event":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0ee6-7f50-88b1-7af249d1708e","version":6,"type":"decided","at":"2026-12-26T18:47:38.502Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"b40b67945fa98f7bb1e449b8000f337d99876e2924e94affafd9e69df1159ae3"}', '09679e3af5bd5fbd3f55aa9b9321317d761c17132cc836fa1b13878ff2ef569e', '0640d29e873148d9efef666c3d1e4a9ab074094ccdea23cfee0606162ceca55d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 1, '2026-12-26 18:47:38.51+00', 52, '826', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Ph/Pf6exKOOeN0DrL/vzdA==","event":{"id":"01a2b3ae-0f0e-7658-a20b-c2bba948bba5","request":{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-26T18:47:38.910Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f0e-7658-a20b-c2bba948bba5","version":1,"type":"requested","at":"2026-12-26T18:47:38.510Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"db3a1afe5b7e2bd0800f59d4fcb4d519fb1bf15697d7e4b80a40ed86a81aad1a"}', '0000000000000000000000000000000000000000000000000000000000000000', '646c3454dc3382e2799f58c3c561e2d9b8dcf364d44c0039217629c216d8e0df', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f16-74a2-993d-1488e33b24d6', 1, '2026-12-26 18:47:38.519+00', 53, '828', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"tLg+wgE+Zm+pCwFoXHBNkA==","event":{"id":"01a2b3ae-0f16-74a2-993d-1488e33b24d6","request":{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-26T18:47:38.919Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f16-74a2-993d-1488e33b24d6","version":1,"type":"requested","at":"2026-12-26T18:47:38.519Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"03b39f0e3bf9ed3fae268e016bb14be4896c5aa9d545331d821403d146397147"}', '0000000000000000000000000000000000000000000000000000000000000000', '0427541eea82277c863ba43525feade683c4fa2312359b98eba5e8e12adbafa0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 1, '2026-12-26 18:47:38.537+00', 54, '829', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"QuGCwGxxQugtg4buW4okHA==","event":{"id":"01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd","request":{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-26T18:47:39.737Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd","version":1,"type":"requested","at":"2026-12-26T18:47:38.537Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"5bf075281d65d4d743b59d18e03c7cb20dfdf77d105a07a0534f49590e0f1309"}', '0000000000000000000000000000000000000000000000000000000000000000', '9bfb691fae1804eab5a4c096173278d56f4b0cc912b25fd98b4eef6d3ade70a6', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', 1, '2026-12-26 18:47:38.553+00', 55, '830', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Jx+nWNhc38ambQbIpe3Nfw==","event":{"id":"01a2b3ae-0f37-7b37-843f-2dd8f0553789","request":{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.553Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f37-7b37-843f-2dd8f0553789","version":1,"type":"requested","at":"2026-12-26T18:47:38.553Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"78c1dac9ec05fcefe7bb0d8139ff31897f5388b6c92b261f9643273231842db0"}', '0000000000000000000000000000000000000000000000000000000000000000', 'b816d1947b8bc76ed963d702f2aece6c7a257426f551c130c2e4f5c4e7bc3848', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', 2, '2026-12-26 18:47:38.704+00', 71, '847', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"F9s6owsZE6li66R6T0Xa/w==","event":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc","version":2,"type":"decided","at":"2026-12-26T18:47:38.704Z","verdict":null,"outcome":"approved","cause":"auto","stage":null,"payloadHash":"7246a44f50ae5bdc27f35e44d2f052fce5a9fea74254a9d5d4a11c7e3f2b7bfb"}', '0cd60170c9e88e5fa156ffe572c2f9b94f6b9c2421ea403d0e743324cb687eb2', 'd284cf07046f3a6b022a495d01f00b06a8874e0c9dd0f753a25f3c6dfbc09889', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 1, '2026-12-26 18:47:38.562+00', 56, '831', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"IcjDJ8BSNbTrTWArwSp4nQ==","event":{"id":"01a2b3ae-0f42-7057-b4f4-906e3b1e961f","request":{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.562Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f42-7057-b4f4-906e3b1e961f","version":1,"type":"requested","at":"2026-12-26T18:47:38.562Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"65b797c3e8e43a92e82d31b87a9267acc71a3f7e915a7c9d6d1298fac1f0a0fb"}', '0000000000000000000000000000000000000000000000000000000000000000', '879e3e230758383a2a93d2ec4f86c8f28e90fd2faf49021dd303d2a6f67fb75d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 2, '2026-12-26 18:47:38.572+00', 57, '833', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"wE1NAf+6ifV2+z96206wYw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0f42-7057-b4f4-906e3b1e961f","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.572Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"4af368cf306936b0055e2a85a858a7ab323c0a9e56cf22827b49bccaaf518859"}', '879e3e230758383a2a93d2ec4f86c8f28e90fd2faf49021dd303d2a6f67fb75d', 'e76dc9d71b290524cfe9b7ed5c6491a7ceebe1142a881a26bc383bf3df34c7fa', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 3, '2026-12-26 18:47:38.572+00', 58, '833', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"RPOFL0FeFHHXCaAwzkWjBw==","event":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0f42-7057-b4f4-906e3b1e961f","version":3,"type":"decided","at":"2026-12-26T18:47:38.572Z","verdict":null,"outcome":"rejected","cause":"unreachable","stage":null,"payloadHash":"4a32c3b1aca59cd84cbade4c423d7e70f3ee02bfee86ad6c0dac60704d389645"}', 'e76dc9d71b290524cfe9b7ed5c6491a7ceebe1142a881a26bc383bf3df34c7fa', '34c0940ded63a6976fc0b46de0d7508102ea2a0998efbc6cda17571e8616485e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', 1, '2026-12-26 18:47:38.581+00', 59, '834', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"4mCAs5rGU8DMA609rFAHwQ==","event":{"id":"01a2b3ae-0f55-7840-8a76-7824a0260eab","request":{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.581Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f55-7840-8a76-7824a0260eab","version":1,"type":"requested","at":"2026-12-26T18:47:38.581Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"bf7a4880762c97c2c1b3502ded425290153c0833d7810b8c8c08f3529be7f605"}', '0000000000000000000000000000000000000000000000000000000000000000', '1d4929de43319cf9d6cd940a7563c1c72e19e6848041f3282a6ec06197a14ac2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', 2, '2026-12-26 18:47:38.588+00', 60, '835', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Nnk1JELq7OvEPfZdCeFpxw==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0f55-7840-8a76-7824a0260eab","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.588Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"b7337c60fef75ed7264a3538793ab8df8800239bf9971a8b6370e8f28add2c9e"}', '1d4929de43319cf9d6cd940a7563c1c72e19e6848041f3282a6ec06197a14ac2', 'd11b9364d7249f8916699b1863db77f522395b18260e118cde5788dfaf34a729', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', 3, '2026-12-26 18:47:38.588+00', 61, '835', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"7VGvYcIfukmZJceRm3WCSQ==","event":{"level":1,"to":["group:security","user:dave"],"trigger":"unreachable","deadline":"2035-12-24T18:47:38.581Z"}}', '{"approvalId":"01a2b3ae-0f55-7840-8a76-7824a0260eab","version":3,"type":"escalated","at":"2026-12-26T18:47:38.588Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"241edb16c0cd62df543838911d33976aa85e66ba391abafbd02afc1bbd7c5a74"}', 'd11b9364d7249f8916699b1863db77f522395b18260e118cde5788dfaf34a729', '9d7bcbbab3fc3548c00155ab1d038332674f96c6800a3e44edc8f7cb52614772', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f6a-7001-b579-bb0d88b94462', 1, '2026-12-26 18:47:38.602+00', 62, '837', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"Jss1RkJuEY0aBW137vDNtA==","event":{"id":"01a2b3ae-0f6a-7001-b579-bb0d88b94462","request":{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.602Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f6a-7001-b579-bb0d88b94462","version":1,"type":"requested","at":"2026-12-26T18:47:38.602Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"41ab65130137c7b9fd8a1309dd5ea885ed0dacb377c4c74ee9971a07e00d2aa3"}', '0000000000000000000000000000000000000000000000000000000000000000', '77183733ba5bb703c03e4a721b1dbffcb381daee2bd44f203c238a719021c8a8', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f6a-7001-b579-bb0d88b94462', 2, '2026-12-26 18:47:38.615+00', 63, '838', 'decided', '{"type":"decided","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"nSp96cwWWWW5G0Kz1oAFoQ==","event":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null}}', '{"approvalId":"01a2b3ae-0f6a-7001-b579-bb0d88b94462","version":2,"type":"decided","at":"2026-12-26T18:47:38.615Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"2f9422643931d0dd16f7d38ef2b6319b72b87934939276e90ca3025061b47fa1"}', '77183733ba5bb703c03e4a721b1dbffcb381daee2bd44f203c238a719021c8a8', '52acc12a21b56dfaa360ea2887c66711a60e607624184cebec66685da664b775', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f90-7d2d-977a-aab425600c81', 1, '2026-12-26 18:47:38.64+00', 64, '840', 'requested', '{"type":"requested","actor":"service:ci","channel":"api","address":"127.0.0.1","key":null,"salt":"a1sIpMdAgQM4OYyqhuc+Ng==","event":{"id":"01a2b3ae-0f90-7d2d-977a-aab425600c81","request":{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.640Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f90-7d2d-977a-aab425600c81","version":1,"type":"requested","at":"2026-12-26T18:47:38.640Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"527ed733dfc686f27be98cede886cda74ec4ee9652b8a10fe902206bb24270e6"}', '0000000000000000000000000000000000000000000000000000000000000000', '1e4f5254b78d4ccae9612ab0ebb6a191a6e9e84b31dd42b32ee155517feddac4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f90-7d2d-977a-aab425600c81', 2, '2026-12-26 18:47:38.647+00', 65, '841', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"9eYDILrciNOhi9/acQai+Q==","event":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null}}', '{"approvalId":"01a2b3ae-0f90-7d2d-977a-aab425600c81","version":2,"type":"decided","at":"2026-12-26T18:47:38.647Z","verdict":null,"outcome":"cancelled","cause":"cancel","stage":null,"payloadHash":"dc98fd655fe7272af9b1cd0ae63debd15e9af64d64c464840b60486ee17cb6ad"}', '1e4f5254b78d4ccae9612ab0ebb6a191a6e9e84b31dd42b32ee155517feddac4', '7d2d25820c9aa0e836f3132a7430d78967181e9fa975d802d8197f4536add2fe', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f9e-7007-a4e9-754643871eae', 1, '2026-12-26 18:47:38.654+00', 66, '842', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"s024pilPrp1qDDkVQh9ROw==","event":{"id":"01a2b3ae-0f9e-7007-a4e9-754643871eae","request":{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.654Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0f9e-7007-a4e9-754643871eae","version":1,"type":"requested","at":"2026-12-26T18:47:38.654Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"66c11bc1ff1f31f82fb37555a4dc522660b85dd8038d82e49f188218ac307b21"}', '0000000000000000000000000000000000000000000000000000000000000000', '5f724ef3aa8543a75c225212cc441e62a5fc45fbbf7388d9835d54f25beabebc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f9e-7007-a4e9-754643871eae', 2, '2026-12-26 18:47:38.668+00', 67, '843', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"px8rKJatbrBDe7sSQVPjmg==","event":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null}}', '{"approvalId":"01a2b3ae-0f9e-7007-a4e9-754643871eae","version":2,"type":"decided","at":"2026-12-26T18:47:38.668Z","verdict":null,"outcome":"approved","cause":"override","stage":null,"payloadHash":"402ff9dde1c15f49b88067f4b044cd91cb66114f09a9798529262e89dbce69a6"}', '5f724ef3aa8543a75c225212cc441e62a5fc45fbbf7388d9835d54f25beabebc', '8b176de2488a1de2e68db59939cf53560401103109ebb054fe3487146f95283c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 1, '2026-12-26 18:47:38.683+00', 68, '845', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"AEl6KK3SKmOb8x/FzsXy0Q==","event":{"id":"01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12","request":{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.683Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12","version":1,"type":"requested","at":"2026-12-26T18:47:38.683Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3aa0ceda3c3d01628b153e6b93400152882f28c3ac6d2c5c85a0aa8cfed666e5"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e33e9ef56d42a0771953444ea559729293974893ab448a22c6f50cc82bb7897a', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 2, '2026-12-26 18:47:38.69+00', 69, '846', 'decided', '{"type":"decided","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"czHg7PKkXJieP1yDS1UUBg==","event":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null}}', '{"approvalId":"01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12","version":2,"type":"decided","at":"2026-12-26T18:47:38.690Z","verdict":null,"outcome":"rejected","cause":"override","stage":null,"payloadHash":"193aa64dccce3777bea4483d5cace36cda09ffb58f113c2ad03d825e91310e75"}', 'e33e9ef56d42a0771953444ea559729293974893ab448a22c6f50cc82bb7897a', 'd631b62ea150b8479002f61a65b51d1a72629d4c538a396fd573cb692deaaf74', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', 1, '2026-12-26 18:47:38.704+00', 70, '847', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"INkcH6L6zB2z34CvDODfGg==","event":{"id":"01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc","request":{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.704Z","autoApproval":{"held":true,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"staging","held":true},{"path":"/costUsd","op":"ge","value":100,"actual":99.5,"held":false}]}}}', '{"approvalId":"01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc","version":1,"type":"requested","at":"2026-12-26T18:47:38.704Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cb805beeffc573542b866cc4deae2efe4b6c185215b5557b9a665d6b5862f55f"}', '0000000000000000000000000000000000000000000000000000000000000000', '0cd60170c9e88e5fa156ffe572c2f9b94f6b9c2421ea403d0e743324cb687eb2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fe0-73c3-9590-23148972d679', 1, '2026-12-26 18:47:38.72+00', 72, '849', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"zoOJErliQwPhMN4W6ml9Gw==","event":{"id":"01a2b3ae-0fe0-73c3-9590-23148972d679","request":{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.720Z","autoApproval":{"held":false,"findings":[{"path":"/environment","op":"eq","value":"staging","actual":"production","held":false},{"path":"/costUsd","op":"ge","value":100,"actual":1,"held":false}]}}}', '{"approvalId":"01a2b3ae-0fe0-73c3-9590-23148972d679","version":1,"type":"requested","at":"2026-12-26T18:47:38.720Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"44b6b35383018e0b05be6c7ef297adfa749d3012f42394d2468e0b6d466751e1"}', '0000000000000000000000000000000000000000000000000000000000000000', '8aa6a7067da8fc2ea8cc724a8fc2d54102469b4caab3c2be72bccd46ff9fcb95', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', 1, '2026-12-26 18:47:38.727+00', 73, '850', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"ipn8mdvaLgYeSw5gvVyA4A==","event":{"id":"01a2b3ae-0fe7-75ee-aaf9-dbee2101c618","request":{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.727Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0fe7-75ee-aaf9-dbee2101c618","version":1,"type":"requested","at":"2026-12-26T18:47:38.727Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"316b977e72ed80f29dd374dcf9b27c044fb7375e9e0241626ddc1ead111228cc"}', '0000000000000000000000000000000000000000000000000000000000000000', '5a953c715f9242e2905fd068ff6ac6576baee285c2634a3bce2f00ee177ad146', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', 2, '2026-12-26 18:47:38.734+00', 74, '851', 'vote-cast', '{"type":"vote-cast","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"b55lrphZKVPiZhSzeynqqg==","event":{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-0fe7-75ee-aaf9-dbee2101c618","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.734Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"22c8256066c45cf266749835f45a008d5971fc9de96ac11820d4334ec7b180f6"}', '5a953c715f9242e2905fd068ff6ac6576baee285c2634a3bce2f00ee177ad146', 'c023da228905c32055092db30c907701b21b3f6c2a54e7ea825e36c497f360b0', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', 3, '2026-12-26 18:47:38.734+00', 75, '851', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"D9BezPhZ7z8lEPzkBaUokQ==","event":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0fe7-75ee-aaf9-dbee2101c618","version":3,"type":"decided","at":"2026-12-26T18:47:38.734Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0b581459ca191f1a810deb2d8764e68a5f0ead2ba091747fb2699f28dc9fb50a"}', 'c023da228905c32055092db30c907701b21b3f6c2a54e7ea825e36c497f360b0', 'c91b38a77d2c93e0ac16decfe8285195cf1d740bf7c1fd11e7a17c8535fab951', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 1, '2026-12-26 18:47:38.749+00', 76, '853', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"BF6m8XTfOMXFXXlBJVXBfA==","event":{"id":"01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1","request":{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.749Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1","version":1,"type":"requested","at":"2026-12-26T18:47:38.749Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"827f672b59d1f71ccf87c29a59306cd454eb7a4905d190916b8a86b15246d7d3"}', '0000000000000000000000000000000000000000000000000000000000000000', 'fb8ec40e715cd04522900b6366efd19ab31bd1ea9ad6217881404326487ea1ab', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 2, '2026-12-26 18:47:38.76+00', 77, '854', 'reminded', '{"type":"reminded","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"dgR4LpoksSBXBfxSMlTviQ==","event":{"to":["user:bob@example.com"],"marks":0,"scheduled":false}}', '{"approvalId":"01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1","version":2,"type":"reminded","at":"2026-12-26T18:47:38.760Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"52296d34f4917045f363875af22e64dbceaf3ecdba13ac6af90463308c733260"}', 'fb8ec40e715cd04522900b6366efd19ab31bd1ea9ad6217881404326487ea1ab', '6e8ad92d954870864850a8b7d479d0ebc5ad318709d2f678484ed3601b642f97', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 1, '2026-12-26 18:47:38.769+00', 78, '855', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"mQLlobTY6/PpYurVZg4pRw==","event":{"id":"01a2b3ae-1011-7665-9ebc-0accf0fd2ca7","request":{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.769Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-1011-7665-9ebc-0accf0fd2ca7","version":1,"type":"requested","at":"2026-12-26T18:47:38.769Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"87e333dcbd4661654f47f5594d729394077227aadfc933b045112c86661a8677"}', '0000000000000000000000000000000000000000000000000000000000000000', 'a9c466aaff012f3fa8e8047f3c50464cf8872b5f5cf60ec0de939e6dfd4883dc', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 2, '2026-12-26 18:47:38.769+00', 79, '855', 'delegated', '{"type":"delegated","actor":"user:away@example.com","channel":"api","address":null,"key":null,"salt":"eMcem9O4sSIrlH/zBvjq2g==","event":{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"automatic":true}}', '{"approvalId":"01a2b3ae-1011-7665-9ebc-0accf0fd2ca7","version":2,"type":"delegated","at":"2026-12-26T18:47:38.769Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a9b99d9e2759ef594087687f127968a234ea96b8a2cad5a054494e6cd8aa5125"}', 'a9c466aaff012f3fa8e8047f3c50464cf8872b5f5cf60ec0de939e6dfd4883dc', '4ea439b1bd37b88e7b61fc5c19e05a9d2ae5005fcd07f891c3223f397cdc2e3f', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', 1, '2026-12-26 18:47:38.78+00', 80, '856', 'requested', '{"type":"requested","actor":"user:jürgen@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"T3MbywiEsWpryDeUmwTKAw==","event":{"id":"01a2b3ae-101c-7cfd-a304-985d593a162a","request":{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.780Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-101c-7cfd-a304-985d593a162a","version":1,"type":"requested","at":"2026-12-26T18:47:38.780Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"62cf9d895cbb44f2f6bd0405b735f69fa129ab839a7bed46acbbb8bc8655b371"}', '0000000000000000000000000000000000000000000000000000000000000000', '56986ef5b67ce66aa6a8b6e6e1ba549d5544175eb00fa31d25f2c1dd7766c730', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', 2, '2026-12-26 18:47:38.786+00', 81, '857', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"h4YJIrA1ee8FaRcjzItWUA==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[]}}', '{"approvalId":"01a2b3ae-101c-7cfd-a304-985d593a162a","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.786Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"5d335817d05ad58679808c33eff1263f9e96fd32ab2ce343f19d57357d3eea65"}', '56986ef5b67ce66aa6a8b6e6e1ba549d5544175eb00fa31d25f2c1dd7766c730', '33c1263d8a61400d5e1552767e88ef946db9d0924e4132405cad7586bfee6731', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', 3, '2026-12-26 18:47:38.797+00', 82, '859', 'vote-cast', '{"type":"vote-cast","actor":"user:carol@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"7egRrD8LjTpDIrgSlEd5Ww==","event":{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[]}}', '{"approvalId":"01a2b3ae-101c-7cfd-a304-985d593a162a","version":3,"type":"vote-cast","at":"2026-12-26T18:47:38.797Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"6b0d6021217f947242fe632152e039cdc52d8457b9a892816e100103a43e86a3"}', '33c1263d8a61400d5e1552767e88ef946db9d0924e4132405cad7586bfee6731', '6b1ded83bcf2c40c2062f1ab1911dc114763083aa20e4f12be86eaa886de1dcb', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', 4, '2026-12-26 18:47:38.797+00', 83, '859', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"HgCFr9MjDRCBi5o0X2jbcg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-101c-7cfd-a304-985d593a162a","version":4,"type":"decided","at":"2026-12-26T18:47:38.797Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"3f26c841923e7f564f40b8351557ac0dfe65a79d30185257d0f7e81c106843e2"}', '6b1ded83bcf2c40c2062f1ab1911dc114763083aa20e4f12be86eaa886de1dcb', 'e574a0d9763c6c281a6980779274ebafba116b6e987a6be10c9b829dbae5d120', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', 1, '2026-12-26 18:47:38.804+00', 84, '860', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uort9RPzRl69LkLW4SGlvg==","event":{"id":"01a2b3ae-1034-79ef-9e88-2b4396478c68","request":{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"},"deadline":"2035-12-24T18:47:38.804Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-1034-79ef-9e88-2b4396478c68","version":1,"type":"requested","at":"2026-12-26T18:47:38.804Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"a2ac8e9eb7cb205b76c3ceca4a00cfe5a6b5dab26e9a724726edb1f5e6ffa3a1"}', '0000000000000000000000000000000000000000000000000000000000000000', 'f426c70082c369ebcb05e7e60bba53700bec2499c583e5c032939f37f6abcca9', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', 2, '2026-12-26 18:47:38.811+00', 85, '861', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"1c4TFC5OasVkb0bPvjg8XQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-1034-79ef-9e88-2b4396478c68","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.811Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"97c6a20d4e5128cea583d7fd82c64961a67ff346bc35d6882805abb4b795fc06"}', 'f426c70082c369ebcb05e7e60bba53700bec2499c583e5c032939f37f6abcca9', '2c9e855202408dd33e9990152ef2292f6ef87b0618333b67a802d37bcb7f149d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', 3, '2026-12-26 18:47:38.811+00', 86, '861', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"PLe4EHO/iy996h4YtzRcHg==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-1034-79ef-9e88-2b4396478c68","version":3,"type":"decided","at":"2026-12-26T18:47:38.811Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"83e5d2985121ddd34b33d0f84dcd8b0a70c8dd7169879db6861b663a4591df55"}', '2c9e855202408dd33e9990152ef2292f6ef87b0618333b67a802d37bcb7f149d', '93ebf15ab9e737f135edd10d663737582a03a973f76de8f0bba80cda78fc099b', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f16-74a2-993d-1488e33b24d6', 2, '2026-12-26 18:47:38.944+00', 96, '871', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"W7Nvk+Bc5y74mVigw6VHmQ==","event":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0f16-74a2-993d-1488e33b24d6","version":2,"type":"decided","at":"2026-12-26T18:47:38.944Z","verdict":null,"outcome":"approved","cause":"timeout","stage":null,"payloadHash":"08578ebfab0866f5d7ed8f181ce6e6b0d619be1d4686b764235637001e23d448"}', '0427541eea82277c863ba43525feade683c4fa2312359b98eba5e8e12adbafa0', '294d2ea31eab523fc0d9ac41c4b6f20c886d2439f13693c4fa1c7c25e39b6eb3', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', 1, '2026-12-26 18:47:38.818+00', 87, '862', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"yibEPMq2BScfhY8+5i8X8Q==","event":{"id":"01a2b3ae-1042-7394-a4f0-85e80214aa14","request":{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"},"deadline":"2035-12-24T18:47:38.818Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-1042-7394-a4f0-85e80214aa14","version":1,"type":"requested","at":"2026-12-26T18:47:38.818Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"2759dd527d81e9bc7175551aeed84ffe8fb63af3682ad51ae67dc96334d26a8c"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd8f117bb835f8b0f42a133227e3c2d8ab00b727e347394c6a3fd606afaf0bdd4', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', 2, '2026-12-26 18:47:38.825+00', 88, '863', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"9Bt86mT8sLmdym20XVowvQ==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-1042-7394-a4f0-85e80214aa14","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.825Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"97f1043558978bc5fa27fa524fbd3b33c15c9ac1694f325749267808594c0b27"}', 'd8f117bb835f8b0f42a133227e3c2d8ab00b727e347394c6a3fd606afaf0bdd4', '930a5a5d138f5a434ca5c91cb298ff62ad2bb8076e0d71d0a54fb2313aae763d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', 3, '2026-12-26 18:47:38.825+00', 89, '863', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"njXr9Rm7+t2p9IngpTj/gw==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-1042-7394-a4f0-85e80214aa14","version":3,"type":"decided","at":"2026-12-26T18:47:38.825Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"0ca3f0e149c26e4f3b0a727491fe3dbad6fc469db766bcdea67a482d169a292b"}', '930a5a5d138f5a434ca5c91cb298ff62ad2bb8076e0d71d0a54fb2313aae763d', 'e2b88c5937befad33ac40616a4936a9460d252d0e6829112d1af5ff9a3167980', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', 1, '2026-12-26 18:47:38.834+00', 90, '864', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"uAh+Na9/qAm3llwU+Ni8qA==","event":{"id":"01a2b3ae-1052-7666-b835-a33eee79eca1","request":{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"},"deadline":"2035-12-24T18:47:38.834Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-1052-7666-b835-a33eee79eca1","version":1,"type":"requested","at":"2026-12-26T18:47:38.834Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"3143584e08f6aba8487ad8bc5a6a1b90157753da90dc694c035b7a2133869c24"}', '0000000000000000000000000000000000000000000000000000000000000000', 'e5fc6a05a4abc658ea26660c8d3f882ff6f8b56f7c70dbdc922ee0d55c3b2a24', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 2, '2026-12-26 18:47:38.843+00', 91, '866', 'reminded', '{"type":"reminded","actor":null,"channel":null,"address":null,"key":null,"salt":"Drn1yQCeTiMJ1u9gLvsk1g==","event":{"to":["user:bob@example.com"],"marks":1,"scheduled":true}}', '{"approvalId":"01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd","version":2,"type":"reminded","at":"2026-12-26T18:47:38.843Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7c5f2decc6fa7d87389f40374876bbcfbb4f4e0f6993a9fe8a6dc3a8635fa131"}', '9bfb691fae1804eab5a4c096173278d56f4b0cc912b25fd98b4eef6d3ade70a6', 'e887be94473873dc66171ff16a68258a3e3e2c856c470b7f68079a6ad573e96c', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', 2, '2026-12-26 18:47:38.848+00', 92, '867', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":null,"salt":"eyanYDG6hIoVxhK989nW1Q==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-1052-7666-b835-a33eee79eca1","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.848Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"8b1e4177ff96388bfd0973717b9d6f3ec1f59c25c4ab0648f6bb6ea829e226ab"}', 'e5fc6a05a4abc658ea26660c8d3f882ff6f8b56f7c70dbdc922ee0d55c3b2a24', 'ee37dbb260eddf36bde93c60654a69ffe64e051ebc411511c43f2bc34292d284', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', 3, '2026-12-26 18:47:38.848+00', 93, '867', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"qIvXmfH/U+KzzYesdS/F0Q==","event":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-1052-7666-b835-a33eee79eca1","version":3,"type":"decided","at":"2026-12-26T18:47:38.848Z","verdict":null,"outcome":"approved","cause":"votes","stage":null,"payloadHash":"521713ca8e9e0fdf3a0372ae0d1d39999797c1404fc204f04f891f8806c9b163"}', 'ee37dbb260eddf36bde93c60654a69ffe64e051ebc411511c43f2bc34292d284', '3f9442c6689b738e5e4df5d7e1438332225c3b8c966effc7e0a3390977ef7d8e', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', 2, '2026-12-26 18:47:38.874+00', 94, '868', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"WRmTnXnMbv161ddqZS7eww==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2035-12-24T18:47:38.553Z"}}', '{"approvalId":"01a2b3ae-0f37-7b37-843f-2dd8f0553789","version":2,"type":"escalated","at":"2026-12-26T18:47:38.874Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"9f51bb054b9b07f1c838a5a0ecd1c18c5a466594f6fc56eb4fc0f66222af1554"}', 'b816d1947b8bc76ed963d702f2aece6c7a257426f551c130c2e4f5c4e7bc3848', 'b3a6825795d5ad63a6d7e77aa8ea741353ac2646c2896dd0d8643c35caf1c6c2', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 2, '2026-12-26 18:47:38.943+00', 95, '871', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"vu6RHfsfZrdf67QMy5aTow==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0f0e-7658-a20b-c2bba948bba5","version":2,"type":"decided","at":"2026-12-26T18:47:38.943Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"44f727aff6144f3b7f2f1a39ff4007d737b2da2bce4cbe2085749fde7df4e4e2"}', '646c3454dc3382e2799f58c3c561e2d9b8dcf364d44c0039217629c216d8e0df', '0314cde746576d5763d7c19d5766a8b3c12b55c00c558efca71598bd8344b543', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 1, '2026-12-26 18:47:38.949+00', 97, '873', 'requested', '{"type":"requested","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},"salt":"VzasyUwHNwW0DJuw+5XyvA==","event":{"id":"01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54","request":{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2035-12-24T18:47:38.949Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54","version":1,"type":"requested","at":"2026-12-26T18:47:38.949Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"0607210a8f6e806a3eea7ca0c0bddb1407e749a4aed61f9d6c791c586e9e3357"}', '0000000000000000000000000000000000000000000000000000000000000000', 'c0dc88d4b1e7040f7ef03f5e0846f144a4e0bd35306b2b849d31ca7bf5f23d58', '1055fe0d88e57e99a8f51bc3d599b200');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 2, '2026-12-26 18:47:38.972+00', 98, '874', 'vote-cast', '{"type":"vote-cast","actor":"user:bob@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},"salt":"QemZfGnA9KRG8i422Yo3Dg==","event":{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[]}}', '{"approvalId":"01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54","version":2,"type":"vote-cast","at":"2026-12-26T18:47:38.972Z","verdict":"approve","outcome":null,"cause":null,"stage":0,"payloadHash":"be8842e5c34fda93862178f9fd52552231c76b263e7e2bd2f0000e15ffd417d0"}', 'c0dc88d4b1e7040f7ef03f5e0846f144a4e0bd35306b2b849d31ca7bf5f23d58', 'aebdc1f4ce9c549d1fef0dbcaa88afc061ccc93d85b2316d65082a0a5916fb0b', 'b7b453fe9cac342e11ca88e2fb6218b6');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 3, '2026-12-26 18:47:38.987+00', 99, '876', 'commented', '{"type":"commented","actor":"user:ann@example.com","channel":"api","address":"127.0.0.1","key":{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"},"salt":"icq+5mBd/eBzA9b/h8r6Mg==","event":{"by":"user:ann@example.com","text":"Once"}}', '{"approvalId":"01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54","version":3,"type":"commented","at":"2026-12-26T18:47:38.987Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7ee4064787831b1bda0bf4df40fe8ec1e840d4602386f8dbcb950641ddac4677"}', 'aebdc1f4ce9c549d1fef0dbcaa88afc061ccc93d85b2316d65082a0a5916fb0b', '9b564fbe9737ab86b89019c27fec60e8062931c173d2fabc457f32a809a02d92', '833805e502a2a044790deeb52120932b');
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', 4, '2026-12-26 18:47:39.083+00', 103, '883', 'erased', '{"type":"erased","actor":"user:oliver","channel":"api","address":"127.0.0.1","key":null,"salt":"CAMH2yAExFa2KMmBaRDcqg==","event":{"versions":[1,2,3],"reason":"Asked for"}}', '{"approvalId":"01a2b3ae-10f4-74b3-a28b-066b5597df77","version":4,"type":"erased","at":"2026-12-26T18:47:39.083Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"d8aa213eed95a05436a8eea55b30413ae85dea2bb2d1c3d7a096dfd067e74cb1"}', 'adedb7a011cab9e29279181be9dc7ac229dc434732d60f9bb2350b2a6e53102f', '51d9a5f8480936577e7678a540fc653975a05e53b62f05d57b532b34199ccd5d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', 1, '2026-12-26 18:47:38.996+00', 100, '877', 'requested', NULL, '{"approvalId":"01a2b3ae-10f4-74b3-a28b-066b5597df77","version":1,"type":"requested","at":"2026-12-26T18:47:38.996Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"cde95ba0a642c5ba1dd46308c98e6b493ff79c48b355c0ee3b8b0bd540c31c1c"}', '0000000000000000000000000000000000000000000000000000000000000000', '997cb5bf3295d29f7db761bc2f10e792054cb5392096b4ddd1fb0a5a855d2ede', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', 2, '2026-12-26 18:47:39.037+00', 101, '879', 'vote-cast', NULL, '{"approvalId":"01a2b3ae-10f4-74b3-a28b-066b5597df77","version":2,"type":"vote-cast","at":"2026-12-26T18:47:39.037Z","verdict":"reject","outcome":null,"cause":null,"stage":0,"payloadHash":"5de7727bd6a991f8935aea05a081c96c91a0cf294d8053d17199def153bf9f76"}', '997cb5bf3295d29f7db761bc2f10e792054cb5392096b4ddd1fb0a5a855d2ede', '3619cbd225ea8b0092e929c13c34f6348d3132049ee4eaa641ad4eb4587f6735', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 3, '2026-12-26 18:47:39.641+00', 104, '890', 'escalated', '{"type":"escalated","actor":null,"channel":null,"address":null,"key":null,"salt":"hIa0Bgf+I1t5qQOtDjvk1w==","event":{"level":1,"to":["user:carol@example.com"],"trigger":"schedule","deadline":"2026-12-26T18:47:39.737Z"}}', '{"approvalId":"01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd","version":3,"type":"escalated","at":"2026-12-26T18:47:39.641Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"7ed81d45da8d9bcf15595e9a131d0fd3188111fa200907ff25bcc4d10fe4b2c2"}', 'e887be94473873dc66171ff16a68258a3e3e2c856c470b7f68079a6ad573e96c', 'a2b362f6b8de6a384167446144319f068c41c96731265c7b34819828343e0dbd', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 4, '2026-12-26 18:47:39.741+00', 105, '892', 'decided', '{"type":"decided","actor":null,"channel":null,"address":null,"key":null,"salt":"wJ4+eYPWWOosRqewBUsWtA==","event":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null}}', '{"approvalId":"01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd","version":4,"type":"decided","at":"2026-12-26T18:47:39.741Z","verdict":null,"outcome":"rejected","cause":"timeout","stage":null,"payloadHash":"4a33cb6c45266137775189fd68be3ced519b5cab0d7ff1caa32244b38fecb354"}', 'a2b362f6b8de6a384167446144319f068c41c96731265c7b34819828343e0dbd', '6aad94a9d85ebba12c32df0478738689e84f8848fc7bbcede242e1ef993ede7d', NULL);
INSERT INTO public.approval_audit_log OVERRIDING SYSTEM VALUE VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', 1, '2026-12-26 18:47:45.56+00', 106, '903', 'requested', '{"type":"requested","actor":"user:late","channel":"api","address":"127.0.0.1","key":null,"salt":"W0KQI9pO9vevYUpD8LCrKg==","event":{"id":"01a2b3ae-2a98-78db-8a73-1cd6f8958acb","request":{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null},"deadline":"2026-12-26T18:47:48.560Z","autoApproval":null}}', '{"approvalId":"01a2b3ae-2a98-78db-8a73-1cd6f8958acb","version":1,"type":"requested","at":"2026-12-26T18:47:45.560Z","verdict":null,"outcome":null,"cause":null,"stage":null,"payloadHash":"c2fa56c4c9f17a60ac8011690e500d18eefbb1113cc25117a66646a000496005"}', '0000000000000000000000000000000000000000000000000000000000000000', 'd036c92310586d28ddc59f06ece9e1de72e8894a752e3f8d63864b10b9e37932', NULL);


--
-- Data for Name: approval_intents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_intents VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', '2026-12-26 18:47:45.564+00', 1, 11, 1, 'requested', '{in-app}', '{user:nobody}');


--
-- Data for Name: approval_notifications; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_notifications VALUES ('2ba9a768-5f97-8894-951b-f608f83f7156', '01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', 1, 3, 1, '2026-12-26 18:47:38.054+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.070Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.117009+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('b32c35b4-9885-8788-be75-2ef48e48346d', '01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', 1, 0, 6, '2026-12-26 18:47:38.078+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('af983671-7e07-81fd-b2d0-0cddcf9fb946', '01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 1, 1, 26, '2026-12-26 18:47:38.095+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('3d5e1c4d-8986-8075-8fa0-592d55e781fb', '01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 3, 1, 26, '2026-12-26 18:47:38.113+00', 'decided', 'user:dave', 'in-app', 'user:dave', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('74e04159-4dc2-84ad-8341-b8d44b389fa9', '01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 3, 1, 26, '2026-12-26 18:47:38.113+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('50946d43-e08e-84be-a5d0-db857c1d23cf', '01a2b3ae-0daf-787d-99f3-55200fce4806', 1, 1, 18, '2026-12-26 18:47:38.163+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('3e7346ad-1911-8979-8bfb-c9c79fc8db83', '01a2b3ae-0daf-787d-99f3-55200fce4806', 1, 1, 18, '2026-12-26 18:47:38.163+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('bd201184-c081-8905-bf6d-53e8d9263440', '01a2b3ae-0daf-787d-99f3-55200fce4806', 2, 1, 18, '2026-12-26 18:47:38.187+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('a13e3ee9-06ae-8b73-a996-5e6c8ed009b9', '01a2b3ae-0daf-787d-99f3-55200fce4806', 4, 1, 18, '2026-12-26 18:47:38.194+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('abec966e-265f-8e8e-9f01-8c77129d889a', '01a2b3ae-0daf-787d-99f3-55200fce4806', 4, 1, 18, '2026-12-26 18:47:38.194+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('043e40ff-d10a-88db-abeb-3f5fd0b62af1', '01a2b3ae-0daf-787d-99f3-55200fce4806', 4, 1, 18, '2026-12-26 18:47:38.194+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('756ebfcf-b1f4-8236-aa16-df519250ea0a', '01a2b3ae-0daf-787d-99f3-55200fce4806', 4, 1, 18, '2026-12-26 18:47:38.194+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('af0e162b-e381-8b8b-bbad-182e3b93df60', '01a2b3ae-0daf-787d-99f3-55200fce4806', 4, 1, 18, '2026-12-26 18:47:38.194+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e5951154-d338-8141-9443-a69f848f5737', '01a2b3ae-0daf-787d-99f3-55200fce4806', 5, 1, 18, '2026-12-26 18:47:38.216+00', 'commented', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('05512ed0-b5c2-8feb-8c99-be888df09853', '01a2b3ae-0def-7c44-9731-617c3953278c', 1, 1, 14, '2026-12-26 18:47:38.226+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('698b385e-14ff-8724-beb4-586934d9d7b0', '01a2b3ae-0def-7c44-9731-617c3953278c', 3, 1, 14, '2026-12-26 18:47:38.237+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('424458db-6b6c-8568-91b0-ca1ebf594ece', '01a2b3ae-0def-7c44-9731-617c3953278c', 3, 1, 14, '2026-12-26 18:47:38.237+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('a1275419-6e73-84b5-8a84-f1f21ee84b31', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 2, 1, 16, '2026-12-26 18:47:38.252+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('4d3ae21f-d2b2-865c-ae1c-ec8ea27677ad', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 1, 1, 16, '2026-12-26 18:47:38.244+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, '2026-12-26 18:47:38.362597+00', NULL);
INSERT INTO public.approval_notifications VALUES ('dd332fc6-e0c6-8cbf-bf76-5153c22b8c8d', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 1, 1, 16, '2026-12-26 18:47:38.244+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', NULL, '2026-12-26 18:47:38.362597+00', NULL);
INSERT INTO public.approval_notifications VALUES ('c61fb588-0a57-8997-a520-19e031e1ce11', '01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', 1, 0, 6, '2026-12-26 18:47:38.078+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', '2026-12-26 18:47:44.960741+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('77e1ea3f-914a-81a9-b1b4-378f95f8ce29', '01a2b3ae-0d65-7d47-9eb5-22215a85deb4', 1, 1, 12, '2026-12-26 18:47:38.088+00', 'requested', 'role:approver', 'in-app', 'role:approver', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.249Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.273526+00', '2026-12-26 18:47:44.960814+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('03dba3ac-b864-8b34-bc47-f32b072606a4', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, 1, 16, '2026-12-26 18:47:38.258+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f7e69965-cc1f-8504-a090-b3ceea14731b', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, 1, 16, '2026-12-26 18:47:38.258+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('964c919d-581b-8c26-9388-c90ac1a301bb', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, 1, 16, '2026-12-26 18:47:38.258+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('450d5b86-3c31-8bec-9a0a-e43efe8e2640', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, 1, 16, '2026-12-26 18:47:38.258+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('3b78b42f-7bad-8990-916a-1ab1f7bfdd01', '01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 4, 1, 16, '2026-12-26 18:47:38.258+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d7781167-78f5-8dfd-b2b1-675e695a65e8', '01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 1, 1, 17, '2026-12-26 18:47:38.266+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('3118bcd9-1c3d-8ba3-bc08-1e21fc20de60', '01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 2, 1, 17, '2026-12-26 18:47:38.281+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('8cde678f-5e69-85df-b0bf-af024768febe', '01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 3, 1, 17, '2026-12-26 18:47:38.29+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('09f0e047-4c88-88a6-8ef2-c4032ab8a0f6', '01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 1, 1, 14, '2026-12-26 18:47:38.297+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('7540d138-c0e9-8ea4-9197-b307a0e9e0cd', '01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 2, 1, 14, '2026-12-26 18:47:38.302+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('143a819c-775d-8f8a-88a4-85b360a7469d', '01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 3, 1, 14, '2026-12-26 18:47:38.306+00', 'voteRetracted', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('586f8a6b-7cc4-8359-a5e3-1e511eb641ea', '01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 4, 1, 14, '2026-12-26 18:47:38.312+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('30bf23b8-a65b-8b86-8107-f63c4d0282d3', '01a2b3ae-0e4b-77d4-807a-eb544400a5af', 1, 1, 25, '2026-12-26 18:47:38.317+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('348abd02-72b2-8fd2-97f0-516137bb8569', '01a2b3ae-0e4b-77d4-807a-eb544400a5af', 2, 1, 25, '2026-12-26 18:47:38.332+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('94a5e791-c8f9-8a57-a17e-538096f9d302', '01a2b3ae-0e4b-77d4-807a-eb544400a5af', 2, 1, 25, '2026-12-26 18:47:38.332+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('ecad0c8f-2102-80b6-97ad-8c838ecd5df5', '01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 1, 1, 23, '2026-12-26 18:47:38.34+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('43e6a897-c412-8345-9e16-d8d8caa87be9', '01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 2, 1, 23, '2026-12-26 18:47:38.344+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('89b28020-a82f-8bc4-a2c5-92c05e946eea', '01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 1, 1, 17, '2026-12-26 18:47:38.266+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', '2026-12-26 18:47:44.960831+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('35cf80d3-1eed-8737-bc55-7203b5f9ed51', '01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 1, 1, 14, '2026-12-26 18:47:38.297+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', '2026-12-26 18:47:44.960846+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f4a2f167-a4e6-86d3-890c-1f42a8cd554f', '01a2b3ae-0e4b-77d4-807a-eb544400a5af', 1, 1, 25, '2026-12-26 18:47:38.317+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', '2026-12-26 18:47:44.960857+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c7edd581-d476-8b7a-947d-e05f561f483f', '01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 1, 1, 23, '2026-12-26 18:47:38.34+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', '2026-12-26 18:47:44.960867+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('129c5f0b-d781-8f24-87b6-af6a252e3d42', '01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 2, 1, 23, '2026-12-26 18:47:38.344+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.347Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.362597+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('2e58672a-df6a-8061-9bab-dc499807f3e4', '01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 3, 1, 23, '2026-12-26 18:47:38.35+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.373Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.383193+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('380faa8c-f7bc-8932-874a-703726f392de', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 1, 1, 21, '2026-12-26 18:47:38.359+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('56af5ff4-1bd2-8645-8cd0-28621cc3763d', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 2, 1, 21, '2026-12-26 18:47:38.366+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.373Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.383193+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('6b7c7e78-6a59-8e9d-839c-4e699ee6183a', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 2, 1, 21, '2026-12-26 18:47:38.366+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.373Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.383193+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e29fa51c-92c6-89c9-8470-225756d9077d', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 3, 1, 21, '2026-12-26 18:47:38.381+00', 'delegationRevoked', 'user:dave', 'in-app', 'user:dave', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('0f1fe2ba-e898-8cc3-8afe-c339f37d63c0', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 3, 1, 21, '2026-12-26 18:47:38.381+00', 'delegationRevoked', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f97f26ac-e444-826d-b94c-e76a153a1ddb', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 4, 1, 21, '2026-12-26 18:47:38.388+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('04ffbb83-2144-8d20-bf74-a8b2f003780b', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 1, 1, 19, '2026-12-26 18:47:38.395+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('4056a54d-48e3-80fa-adb6-9f2ce0c13fa6', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 2, 1, 19, '2026-12-26 18:47:38.401+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('28dd34a2-2ec5-825e-b169-f39c99315448', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 2, 1, 19, '2026-12-26 18:47:38.401+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('875dada1-689a-83f6-a9c3-681414b7ce58', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 3, 1, 19, '2026-12-26 18:47:38.409+00', 'delegated', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d2719e30-0182-8daa-94b1-d59a1ec13bac', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 3, 1, 19, '2026-12-26 18:47:38.409+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('281ab7e7-4c16-87f6-bbe3-3e9b36fbac6c', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 4, 1, 19, '2026-12-26 18:47:38.415+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e246fb4f-7781-8e2a-9399-888c5c1183e9', '01a2b3ae-0eb2-7c57-bcee-790789c38868', 1, 1, 0, '2026-12-26 18:47:38.421+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('a82eb0d9-8ae0-85c8-8957-85720333c3f0', '01a2b3ae-0eb2-7c57-bcee-790789c38868', 2, 1, 0, '2026-12-26 18:47:38.429+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c4c1bb80-a6ff-82fb-b941-cb4e282bcc28', '01a2b3ae-0eb2-7c57-bcee-790789c38868', 3, 1, 0, '2026-12-26 18:47:38.435+00', 'commented', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d6374f14-4c89-8f1e-a663-f0f8a226b4f9', '01a2b3ae-0eb2-7c57-bcee-790789c38868', 4, 1, 0, '2026-12-26 18:47:38.44+00', 'commented', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e4423566-17f8-8dea-8db1-c0b0be4857b3', '01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 1, 1, 5, '2026-12-26 18:47:38.451+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('22496a61-de81-88c7-9dca-94d7dadfdea6', '01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 1, 1, 1, '2026-12-26 18:47:38.566+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('075a8c90-0f27-8ed7-a759-442ad57b2798', '01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 1, 1, 21, '2026-12-26 18:47:38.359+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.373Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.383193+00', '2026-12-26 18:47:44.960878+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('40d446d6-272d-8e94-a88a-fffb6900d123', '01a2b3ae-0e98-7a51-bf88-5915292b8605', 1, 1, 19, '2026-12-26 18:47:38.395+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', '2026-12-26 18:47:44.960888+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e47a323a-54e5-8c4a-a799-e7d05aafc9bc', '01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 2, 1, 5, '2026-12-26 18:47:38.462+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('47cac948-05ca-8b53-ab26-1ceed7a8e9b0', '01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 3, 1, 5, '2026-12-26 18:47:38.462+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d3c0f078-d7ab-8926-a0da-c6c45a25f33c', '01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 3, 1, 5, '2026-12-26 18:47:38.462+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('dce6b47f-ac50-84b7-ac45-b2b82098a14c', '01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 3, 1, 5, '2026-12-26 18:47:38.462+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('09399d7f-2829-8cb3-86d2-d66f4165872a', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 2, 1, 14, '2026-12-26 18:47:38.483+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('ebc1aa4b-7c56-89fa-aed1-5b1638d792b2', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 3, 1, 14, '2026-12-26 18:47:38.483+00', 'stageOpened', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('4b574cd3-129d-8f70-9aec-3a17508dbf31', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 3, 1, 14, '2026-12-26 18:47:38.483+00', 'stageOpened', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('30dd4343-19c2-8121-b76c-d79c6950745f', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 3, 1, 14, '2026-12-26 18:47:38.483+00', 'stageOpened', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('6c6bec2c-3529-8ab3-8c72-af1e6975d61b', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 4, 1, 14, '2026-12-26 18:47:38.498+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f1b5e446-8cfa-86de-ab58-b938680062b0', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('5d127f0d-5616-8756-8d6b-69a116cae26c', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c9dcc9bf-e563-873a-be75-55f7877648eb', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('9ab362cf-95bf-8bde-9491-aec298ba3eb1', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('235df497-3df4-8fbc-b825-528b1c1761b3', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('b9592638-44c3-8afc-9bd7-f92f171fed2c', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 1, 1, 14, '2026-12-26 18:47:38.472+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.479Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.487089+00', NULL, '2026-12-26 18:47:38.522435+00', NULL);
INSERT INTO public.approval_notifications VALUES ('d76f8634-ceb4-8f62-b11e-ca58a71c8097', '01a2b3ae-0f37-7b37-843f-2dd8f0553789', 1, 1, 27, '2026-12-26 18:47:38.556+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.561Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.567593+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f8bd6f81-87f8-84cb-bb24-5ea718622f0a', '01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 1, 1, 7, '2026-12-26 18:47:38.513+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', NULL, '2026-12-26 18:47:38.983936+00', NULL);
INSERT INTO public.approval_notifications VALUES ('553cd2de-f5d7-88ef-a89b-a53494e54336', '01a2b3ae-0f16-74a2-993d-1488e33b24d6', 1, 1, 10, '2026-12-26 18:47:38.528+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.561Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.567593+00', NULL, '2026-12-26 18:47:39.076714+00', NULL);
INSERT INTO public.approval_notifications VALUES ('3cc0e514-77bc-8793-8718-1d53f31a78c6', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 1, 1, 11, '2026-12-26 18:47:38.545+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.561Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.567593+00', NULL, '2026-12-26 18:47:39.754043+00', NULL);
INSERT INTO public.approval_notifications VALUES ('36101f22-a74b-8e92-9a9f-e71d56f97c8a', '01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 6, 1, 14, '2026-12-26 18:47:38.506+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.517Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.522435+00', '2026-12-26 18:47:44.960899+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('22af20a1-036f-8f04-8650-ef0dfbf30404', '01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 1, 1, 1, '2026-12-26 18:47:38.566+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('689d0cf7-a964-8440-bb84-03b368d2545d', '01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 3, 1, 1, '2026-12-26 18:47:38.576+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.591Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.597625+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e33d84b9-f4c6-8df6-9ffc-08593508c254', '01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 3, 1, 1, '2026-12-26 18:47:38.576+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.591Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.597625+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('9a684ca8-9178-8abf-bfcd-b4e6299e1dbe', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 1, 1, 5, '2026-12-26 18:47:38.584+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.591Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.597625+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('1649f0c2-f5e8-8ddc-a80e-a6110dd68658', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 2, 1, 5, '2026-12-26 18:47:38.595+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.634Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.640925+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f5552fd9-4984-87f8-b93a-eaf8401df476', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 3, 1, 5, '2026-12-26 18:47:38.595+00', 'escalated', 'user:dave', 'in-app', 'user:dave', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.634Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.640925+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('45a1fb05-e489-8267-97c7-792ca2f3985b', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 3, 1, 5, '2026-12-26 18:47:38.595+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.634Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.640925+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('59610190-a3d5-82a7-9518-9a47e614d800', '01a2b3ae-0f6a-7001-b579-bb0d88b94462', 1, 1, 16, '2026-12-26 18:47:38.604+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('1eef9d41-cead-8297-b078-631a8513995e', '01a2b3ae-0f6a-7001-b579-bb0d88b94462', 2, 1, 16, '2026-12-26 18:47:38.619+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.634Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.640925+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d1fe2348-6fb9-827c-a931-909e25726ef8', '01a2b3ae-0f90-7d2d-977a-aab425600c81', 1, 1, 21, '2026-12-26 18:47:38.642+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('b75dcb16-68e0-8766-b4b6-b00c9c53d455', '01a2b3ae-0f90-7d2d-977a-aab425600c81', 2, 1, 21, '2026-12-26 18:47:38.649+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.669Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.677586+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f11cf36c-755c-8b15-ae59-7ea5c82dabb7', '01a2b3ae-0f90-7d2d-977a-aab425600c81', 2, 1, 21, '2026-12-26 18:47:38.649+00', 'decided', 'service:ci', 'in-app', 'service:ci', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.669Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.677586+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('16984ff8-693f-832d-a661-c555e81e5923', '01a2b3ae-0f9e-7007-a4e9-754643871eae', 2, 1, 24, '2026-12-26 18:47:38.673+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.714Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.718677+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c9e1d958-f9b0-87b0-b4a3-a1e488a64afc', '01a2b3ae-0f9e-7007-a4e9-754643871eae', 2, 1, 24, '2026-12-26 18:47:38.673+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.714Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.718677+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('00ac976b-22e1-86bd-b801-5b6cd77ec5f8', '01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 1, 1, 0, '2026-12-26 18:47:38.686+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('e6314522-8b16-8975-930b-738659b41219', '01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 2, 1, 0, '2026-12-26 18:47:38.694+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.714Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.718677+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('23e57c9f-b544-8dd9-92ca-b12e5b4dfe70', '01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 2, 1, 0, '2026-12-26 18:47:38.694+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.714Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.718677+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c32a01fe-f40b-8160-a12d-726ea2cf13ad', '01a2b3ae-0f9e-7007-a4e9-754643871eae', 1, 1, 24, '2026-12-26 18:47:38.657+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.669Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.677586+00', NULL, '2026-12-26 18:47:38.718677+00', NULL);
INSERT INTO public.approval_notifications VALUES ('0b6c1214-eb85-85b3-82b1-92b8a7d226dc', '01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 3, 1, 1, '2026-12-26 18:47:38.576+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.591Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.597625+00', '2026-12-26 18:47:44.960911+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c1d7565b-0159-8a8c-ae8a-0db1dc5a7e12', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 1, 1, 5, '2026-12-26 18:47:38.584+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.591Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.597625+00', '2026-12-26 18:47:44.960922+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('5a2c391f-919b-8d6a-a221-2b939e6ec2f3', '01a2b3ae-0f55-7840-8a76-7824a0260eab', 3, 1, 5, '2026-12-26 18:47:38.595+00', 'escalated', 'group:security', 'in-app', 'group:security', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.634Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.640925+00', '2026-12-26 18:47:44.960931+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('dac4f187-b994-875b-845a-36d3cde70554', '01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', 2, 1, 4, '2026-12-26 18:47:38.714+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.738Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.746041+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('9bd6d31e-eef0-832a-a456-978ede5491a6', '01a2b3ae-0fe0-73c3-9590-23148972d679', 1, 1, 5, '2026-12-26 18:47:38.723+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.738Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.746041+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('5853145b-5f38-8372-ab90-bde6009a4a50', '01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', 3, 1, 12, '2026-12-26 18:47:38.738+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('63db378a-0239-869e-977d-a2457d2223f1', '01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 1, 1, 7, '2026-12-26 18:47:38.753+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('1cc09578-5e51-8447-be9c-e6770113cea3', '01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 1, 1, 7, '2026-12-26 18:47:38.753+00', 'requested', 'user:list@example.com', 'in-app', 'user:list@example.com', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('82228d36-8cc0-844c-9830-081ec91ad440', '01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 2, 1, 7, '2026-12-26 18:47:38.764+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('93d6022a-7b59-82c1-b178-eb7fc770796e', '01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 1, 1, 1, '2026-12-26 18:47:38.775+00', 'requested', 'user:away@example.com', 'in-app', 'user:away@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('07152c9f-b798-8873-ab3d-09f4764cda8a', '01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 2, 1, 1, '2026-12-26 18:47:38.775+00', 'delegated', 'user:dave', 'in-app', 'user:dave', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f9341dcb-7277-8ff5-8669-add1d4651ce1', '01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 2, 1, 1, '2026-12-26 18:47:38.775+00', 'delegated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('351176d7-0d59-8eb1-8136-c5a8351e54c5', '01a2b3ae-101c-7cfd-a304-985d593a162a', 2, 1, 4, '2026-12-26 18:47:38.789+00', 'voteCast', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('1c052911-3fcc-8369-8e04-f8e33230081c', '01a2b3ae-101c-7cfd-a304-985d593a162a', 4, 1, 4, '2026-12-26 18:47:38.8+00', 'decided', 'group:platform', 'in-app', 'group:platform', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('20a147b9-0cc7-8d10-a094-6f61a9a96501', '01a2b3ae-101c-7cfd-a304-985d593a162a', 4, 1, 4, '2026-12-26 18:47:38.8+00', 'decided', 'group:security', 'in-app', 'group:security', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('19466442-87d0-8240-bfce-b38afbfde079', '01a2b3ae-101c-7cfd-a304-985d593a162a', 4, 1, 4, '2026-12-26 18:47:38.8+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('922c3920-512d-8668-80e2-0fd16b033c80', '01a2b3ae-101c-7cfd-a304-985d593a162a', 4, 1, 4, '2026-12-26 18:47:38.8+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d48b8440-17c7-8d70-ba0b-77b668677e96', '01a2b3ae-101c-7cfd-a304-985d593a162a', 4, 1, 4, '2026-12-26 18:47:38.8+00', 'decided', 'user:jürgen@example.com', 'in-app', 'user:jürgen@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('19d367c0-af55-8071-b0f5-414ce3559841', '01a2b3ae-1034-79ef-9e88-2b4396478c68', 1, 1, 4, '2026-12-26 18:47:38.808+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('bc0788f9-c658-8482-ae21-d969ba1cec31', '01a2b3ae-1034-79ef-9e88-2b4396478c68', 3, 1, 4, '2026-12-26 18:47:38.814+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('2969a9a9-2e40-8b05-a6d6-0a8d80e292e7', '01a2b3ae-1034-79ef-9e88-2b4396478c68', 3, 1, 4, '2026-12-26 18:47:38.814+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.822Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.838355+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d26dba16-8cd6-8d3b-9991-992e9615f578', '01a2b3ae-101c-7cfd-a304-985d593a162a', 1, 1, 4, '2026-12-26 18:47:38.783+00', 'requested', 'group:security', 'in-app', 'group:security', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, '2026-12-26 18:47:38.838355+00', NULL);
INSERT INTO public.approval_notifications VALUES ('f53a1455-696b-8ed9-9aa8-f84a1ca9d42d', '01a2b3ae-101c-7cfd-a304-985d593a162a', 1, 1, 4, '2026-12-26 18:47:38.783+00', 'requested', 'group:platform', 'in-app', 'group:platform', 'approval-requested', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.790Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.796319+00', NULL, '2026-12-26 18:47:38.838355+00', NULL);
INSERT INTO public.approval_notifications VALUES ('47db44a2-f076-878d-b932-064fee7aae25', '01a2b3ae-1034-79ef-9e88-2b4396478c68', 1, 1, 4, '2026-12-26 18:47:38.808+00', 'requested', 'callback:ok', 'webhook', 'ok', 'approval-requested', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": 204, "error": null, "status": "Sent", "durationMs": 107}]', '2026-12-26 18:47:39.034213+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('5e8a7768-a128-8e6a-8d55-5022680f08b7', '01a2b3ae-1034-79ef-9e88-2b4396478c68', 3, 1, 4, '2026-12-26 18:47:38.814+00', 'decided', 'callback:ok', 'webhook', 'ok', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.420Z", "code": 204, "error": null, "status": "Sent", "durationMs": 2}]', '2026-12-26 18:47:39.427207+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f75a5777-0eb4-863d-a4ae-350dc1b0ce12', '01a2b3ae-0f37-7b37-843f-2dd8f0553789', 2, 1, 27, '2026-12-26 18:47:38.878+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('13b1c74c-a1f5-82e5-8f30-d684a9de01ef', '01a2b3ae-1042-7394-a4f0-85e80214aa14', 1, 1, 10, '2026-12-26 18:47:38.82+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('d4817be2-d082-8834-a2f5-7179ac942290', '01a2b3ae-1042-7394-a4f0-85e80214aa14', 3, 1, 10, '2026-12-26 18:47:38.828+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('4782a71c-1781-8d78-8566-eb4be013a019', '01a2b3ae-1042-7394-a4f0-85e80214aa14', 3, 1, 10, '2026-12-26 18:47:38.828+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('226b3f92-b1f7-8261-a209-b35856305346', '01a2b3ae-1052-7666-b835-a33eee79eca1', 1, 1, 7, '2026-12-26 18:47:38.837+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The approval is decided.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('aa34a022-41f4-89f6-9264-f0fcb0d91ebf', '01a2b3ae-1052-7666-b835-a33eee79eca1', 3, 1, 7, '2026-12-26 18:47:38.855+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c1c12d31-5c7e-8a94-a329-e21aa746dccd', '01a2b3ae-1052-7666-b835-a33eee79eca1', 3, 1, 7, '2026-12-26 18:47:38.855+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c3449cca-c6f8-8f45-94d9-04ed09118a34', '01a2b3ae-1052-7666-b835-a33eee79eca1', 3, 1, 7, '2026-12-26 18:47:38.855+00', 'decided', 'callback:busy', 'webhook', 'busy', 'approval-decided', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-26 18:47:38.906985+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('0c2ab04b-683a-8709-9468-d5f9e01faefd', '01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 2, 1, 7, '2026-12-26 18:47:38.949+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.963Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.983936+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f03118a4-2149-805d-a25d-1fb59b889719', '01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 2, 1, 7, '2026-12-26 18:47:38.949+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.963Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.983936+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f80ce0db-8006-8322-92cc-aca63e565858', '01a2b3ae-1052-7666-b835-a33eee79eca1', 1, 1, 7, '2026-12-26 18:47:38.837+00', 'requested', 'callback:busy', 'webhook', 'busy', 'approval-requested', '{}', false, false, NULL, 'pending', 0, 0, '2026-12-26 18:53:19.440319+00', NULL, NULL, false, NULL, NULL, 'The endpoint is busy (503).', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('9a52d33c-5c89-8ed8-bdb3-11b916224655', '01a2b3ae-1042-7394-a4f0-85e80214aa14', 1, 1, 10, '2026-12-26 18:47:38.82+00', 'requested', 'callback:gone', 'webhook', 'gone', 'approval-requested', '{}', false, false, NULL, 'failed', 1, 0, NULL, NULL, NULL, false, NULL, NULL, 'The endpoint says that it is gone (410).', '[{"at": "2026-12-26T18:47:38.967Z", "code": 410, "error": "The endpoint says that it is gone (410).", "status": "Failed", "durationMs": 43}]', NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('beab2894-3135-802c-a416-45b30ff461bb', '01a2b3ae-0f16-74a2-993d-1488e33b24d6', 2, 1, 10, '2026-12-26 18:47:38.949+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('bf6bfdb9-4636-868c-8e00-d7640d1e7a58', '01a2b3ae-0f16-74a2-993d-1488e33b24d6', 2, 1, 10, '2026-12-26 18:47:38.949+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('7702b5cb-e278-83c0-8886-f20b065783aa', '01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 1, 1, 4, '2026-12-26 18:47:38.955+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The recipient is not waited on any more.', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('08d028a2-8271-8763-b982-43cb07ada5e1', '01a2b3ae-1042-7394-a4f0-85e80214aa14', 3, 1, 10, '2026-12-26 18:47:38.828+00', 'decided', 'callback:gone', 'webhook', 'gone', 'approval-decided', '{}', false, false, NULL, 'failed', 0, 0, NULL, NULL, NULL, false, NULL, NULL, 'The destination is disabled: The endpoint says that it is gone (410).', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('553524c5-6065-8d73-b4ac-56b3ca14d41a', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 2, 1, 11, '2026-12-26 18:47:38.85+00', 'reminder', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-reminder', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', NULL, '2026-12-26 18:47:39.754043+00', NULL);
INSERT INTO public.approval_notifications VALUES ('5212203d-e5a5-834a-82de-24470d1e4b57', '01a2b3ae-0f37-7b37-843f-2dd8f0553789', 2, 1, 27, '2026-12-26 18:47:38.878+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:38.899Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:38.906985+00', '2026-12-26 18:47:44.960941+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('eb9b378c-e975-8a8d-a36a-17cbd243f10e', '01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 1, 1, 4, '2026-12-26 18:47:38.955+00', 'requested', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-requested', '{}', true, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', '2026-12-26 18:47:44.960952+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('c68cd08a-0197-888a-8625-3fc65b6829e8', '01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 2, 1, 4, '2026-12-26 18:47:38.977+00', 'voteCast', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-progress', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('ab0d8492-5fe7-8472-a00a-9c87f944d8f7', '01a2b3ae-10f4-74b3-a28b-066b5597df77', 1, 1, 27, '2026-12-26 18:47:38.999+00', 'requested', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-requested', '{}', true, false, NULL, 'dropped', 0, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('8ac03e76-5028-8dc1-88c2-f1a8c5617699', '01a2b3ae-10f4-74b3-a28b-066b5597df77', 3, 1, 27, '2026-12-26 18:47:39.043+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('8c001bad-9793-885e-af28-4e389c2dc39f', '01a2b3ae-10f4-74b3-a28b-066b5597df77', 3, 1, 27, '2026-12-26 18:47:39.043+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('5426d070-caf4-8c07-a0ba-23447510253a', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 3, 1, 11, '2026-12-26 18:47:39.645+00', 'escalated', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-escalated', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.649Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.65576+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('2e472c44-0272-889a-b74c-637583130f91', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 4, 1, 11, '2026-12-26 18:47:39.745+00', 'decided', 'user:ann@example.com', 'in-app', 'user:ann@example.com', 'approval-decided', '{}', false, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.748Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.754043+00', NULL, NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('f0d9f2f2-7fb0-8e1f-9eb9-739657f0b3ef', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 3, 1, 11, '2026-12-26 18:47:39.645+00', 'escalated', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-escalated', '{}', true, false, NULL, 'sent', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.649Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.65576+00', NULL, '2026-12-26 18:47:39.754043+00', NULL);
INSERT INTO public.approval_notifications VALUES ('f60a4b42-3354-80f0-a6e1-0eb14eb4a44e', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 4, 1, 11, '2026-12-26 18:47:39.745+00', 'decided', 'user:bob@example.com', 'in-app', 'user:bob@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.748Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.754043+00', '2026-12-26 18:47:44.943712+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('b0e2e827-e75f-8b01-b8eb-3f7e53076346', '01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 3, 1, 4, '2026-12-26 18:47:38.99+00', 'commented', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-progress', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.067Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.076714+00', '2026-12-26 18:47:44.960964+00', NULL, NULL);
INSERT INTO public.approval_notifications VALUES ('dead0f5c-41c9-88f4-808e-2429dbcfcabf', '01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 4, 1, 11, '2026-12-26 18:47:39.745+00', 'decided', 'user:carol@example.com', 'in-app', 'user:carol@example.com', 'approval-decided', '{}', false, false, NULL, 'read', 1, 0, NULL, NULL, NULL, false, NULL, NULL, NULL, '[{"at": "2026-12-26T18:47:39.748Z", "code": null, "error": null, "status": "Sent", "durationMs": 0}]', '2026-12-26 18:47:39.754043+00', '2026-12-26 18:47:44.960974+00', NULL, NULL);


--
-- Data for Name: approval_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_requests VALUES ('01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', 'user:ann@example.com', 3, false, '2026-12-26 18:47:38.021+00', 'deploy', NULL, NULL, '{"team": "payments", "größe": "10 µm"}', 'Waits 1', '{"title":"Waits 1","description":"Some *Markdown* — “quoted”\n\n- ä\n- 日本","context":{"build": 4711, "costUsd": 12.5, "tiny": 1e-07, "nested": {"z": [1, null, true], "a": "<b>"}},"contextHash":"sha256:e7a8cb4fbf9f4ecafd55743337e14a05618a710ef9dfbb6417bf301420073809","workflowId":"deploy","jobId":"job-1","tags":{"team":"payments","größe":"10 µm"},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"critical","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'fa6c222c30cd4730d3afb46f27faa09cd22525ade7765ab311891cd5dc90f1ee', 0, 0, 'pending', '2026-12-26 18:47:38.021+00', '2035-12-24 18:47:38.021+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"a185f399-fd14-42b4-b58e-c98a69ceb41e","at":"2026-12-26T18:47:38.021Z"}],"createdAt":"2026-12-26T18:47:38.021Z","updatedAt":"2026-12-26T18:47:38.021Z","headHash":"fa6c222c30cd4730d3afb46f27faa09cd22525ade7765ab311891cd5dc90f1ee","deadline":"2035-12-24T18:47:38.021Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', 'service:ci', 0, false, '2026-12-26 18:47:38.073+00', 'deploy', NULL, NULL, NULL, 'Waits for ever 1', '{"title":"Waits for ever 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":null,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"low","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '68e5601ebbb26add4aa24dcc5d23197f9a15134c334886fb15246123b3abc664', 0, 0, 'pending', '2026-12-26 18:47:38.073+00', NULL, NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"374f0e47-9c33-42f3-b2ea-18a46d58cae6","at":"2026-12-26T18:47:38.073Z"}],"createdAt":"2026-12-26T18:47:38.073Z","updatedAt":"2026-12-26T18:47:38.073Z","headHash":"68e5601ebbb26add4aa24dcc5d23197f9a15134c334886fb15246123b3abc664","deadline":null,"decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0d65-7d47-9eb5-22215a85deb4', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.085+00', 'deploy', NULL, NULL, NULL, 'Anybody 1', '{"title":"Anybody 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'f647221c65594421148e1f6e17c95960e483d153eb8c947030602de48ae7b597', 0, 0, 'pending', '2026-12-26 18:47:38.085+00', '2035-12-24 18:47:38.085+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4b668674-ddc7-492c-a006-4f1eb1adc5d4","at":"2026-12-26T18:47:38.085Z"}],"createdAt":"2026-12-26T18:47:38.085Z","updatedAt":"2026-12-26T18:47:38.085Z","headHash":"f647221c65594421148e1f6e17c95960e483d153eb8c947030602de48ae7b597","deadline":"2035-12-24T18:47:38.085Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.092+00', 'deploy', NULL, NULL, NULL, 'Anybody has approved 1', '{"title":"Anybody has approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":[],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '8cd7f2a4476f523a7d30a7008d778c45231d2db1da49d69f75d2abb6a5db19f9', 0, 0, 'approved', '2026-12-26 18:47:38.1+00', NULL, '2026-12-26 18:47:38.1+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Fine.","inputs":null,"stage":0,"holds":[],"says":[],"channel":"api","at":"2026-12-26T18:47:38.100Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"0c39d599-fd04-4d32-8e6f-b2ad9c9e389e","at":"2026-12-26T18:47:38.092Z"},{"id":"126f14ef-f3b5-4a94-a523-3cbeb1601f2b","at":"2026-12-26T18:47:38.100Z"}],"createdAt":"2026-12-26T18:47:38.092Z","updatedAt":"2026-12-26T18:47:38.100Z","headHash":"8cd7f2a4476f523a7d30a7008d778c45231d2db1da49d69f75d2abb6a5db19f9","deadline":"2035-12-24T18:47:38.092Z","decision":{"outcome":"approved","cause":"votes","by":["user:dave"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.100Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', 'user:jürgen@example.com', 1, false, '2026-12-26 18:47:38.159+00', 'deploy', NULL, NULL, NULL, 'Approved with inputs 1', '{"title":"Approved with inputs 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[{"name":"ticket","label":"Change ticket","type":"string","pattern":"^CHG-[0-9]+$","choices":null,"required":true},{"name":"share","label":"Share","type":"number","pattern":null,"choices":null,"required":false},{"name":"region","label":"Region","type":"choice","pattern":null,"choices":["eu","us"],"required":false},{"name":"dry","label":"Dry run","type":"boolean","pattern":null,"choices":null,"required":false}],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"After the decision","channel":"api","at":"2026-12-26T18:47:38.210Z"}]', 5, 'dfc22ce40aadd737d1bb8ff71d8ea5996ba0eee65bfd0b9b0c1e3eea3250931b', 0, 0, 'approved', '2026-12-26 18:47:38.21+00', NULL, '2026-12-26 18:47:38.19+00', 'approved', 'votes', '{"version":5,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"One","inputs":{"ticket": "CHG-1", "share": 12.5, "dry": false},"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.167Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.190Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ef74e1e8-e10d-4880-8b66-ee45627afb9a","at":"2026-12-26T18:47:38.159Z"},{"id":"0b5b54ba-8d98-4baa-892c-4b0eccc1cbf3","at":"2026-12-26T18:47:38.167Z"},{"id":"5d9b8dd6-445e-4f3d-a7e8-80331a4e3fde","at":"2026-12-26T18:47:38.190Z"},{"id":"e1a4c937-b70b-492b-a08a-ebdfb1c52c73","at":"2026-12-26T18:47:38.210Z"}],"createdAt":"2026-12-26T18:47:38.159Z","updatedAt":"2026-12-26T18:47:38.210Z","headHash":"dfc22ce40aadd737d1bb8ff71d8ea5996ba0eee65bfd0b9b0c1e3eea3250931b","deadline":"2035-12-24T18:47:38.159Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":{"ticket": "CHG-2", "region": "eu"},"at":"2026-12-26T18:47:38.190Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.223+00', 'deploy', NULL, NULL, NULL, 'Rejected 1', '{"title":"Rejected 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '9a315ef0db398e5adfa175cbc8272d2db17c6a63e466fa69feaa28697b049347', 0, 0, 'rejected', '2026-12-26 18:47:38.233+00', NULL, '2026-12-26 18:47:38.233+00', 'rejected', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Tests are red.","comment":"See the log","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.233Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"dfe2f1e0-8369-4f5f-9c75-ce8e00f045aa","at":"2026-12-26T18:47:38.223Z"},{"id":"9ffa257f-8908-418e-b3e3-521692a26e12","at":"2026-12-26T18:47:38.233Z"}],"createdAt":"2026-12-26T18:47:38.223Z","updatedAt":"2026-12-26T18:47:38.233Z","headHash":"9a315ef0db398e5adfa175cbc8272d2db17c6a63e466fa69feaa28697b049347","deadline":"2035-12-24T18:47:38.223Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":"Tests are red.","inputs":null,"at":"2026-12-26T18:47:38.233Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.241+00', 'deploy', NULL, NULL, NULL, 'One of two rejections 1', '{"title":"One of two rejections 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":1}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '38c34b601a39012c63c51b87e1bb895dbbef87e3eac819fd18b5ab2e47f0d090', 0, 0, 'approved', '2026-12-26 18:47:38.255+00', NULL, '2026-12-26 18:47:38.255+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.249Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.255Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"15c869ef-c915-4e0e-9e1d-25da7167b843","at":"2026-12-26T18:47:38.241Z"},{"id":"8e51144e-bce4-4a73-9ba6-4c9a435a3bd7","at":"2026-12-26T18:47:38.249Z"},{"id":"c3be3d97-d34b-4f47-ac6c-56fe61bafc37","at":"2026-12-26T18:47:38.255Z"}],"createdAt":"2026-12-26T18:47:38.241Z","updatedAt":"2026-12-26T18:47:38.255Z","headHash":"38c34b601a39012c63c51b87e1bb895dbbef87e3eac819fd18b5ab2e47f0d090","deadline":"2035-12-24T18:47:38.241Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.255Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.263+00', 'deploy', NULL, NULL, NULL, 'Vote taken back 1', '{"title":"Vote taken back 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'b7e7aaf56fcb1428ba1b92a828a75b37b14565a184af357922b7917037c30943', 0, 0, 'pending', '2026-12-26 18:47:38.286+00', '2035-12-24 18:47:38.263+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[],"withdrawn":["user:bob@example.com"],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3ab9f17a-1cf4-4cf4-9572-66c1195ca579","at":"2026-12-26T18:47:38.263Z"},{"id":"9671e628-d325-4ec5-86a2-061df62e16ad","at":"2026-12-26T18:47:38.276Z"},{"id":"7af8d942-01c4-4c4d-9145-bbbd42b8d3ca","at":"2026-12-26T18:47:38.286Z"}],"createdAt":"2026-12-26T18:47:38.263Z","updatedAt":"2026-12-26T18:47:38.286Z","headHash":"b7e7aaf56fcb1428ba1b92a828a75b37b14565a184af357922b7917037c30943","deadline":"2035-12-24T18:47:38.263Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.295+00', 'deploy', NULL, NULL, NULL, 'Voted again 1', '{"title":"Voted again 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '690180872ce20a8b0f13bca82a015148abd2f6bf4df1cabcaaf5f491d5a17148', 0, 0, 'pending', '2026-12-26 18:47:38.309+00', '2035-12-24 18:47:38.295+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Now I am sure","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.309Z"}],"withdrawn":[],"delegations":[],"retractions":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ab9a0024-6977-42c4-8ba0-4e0e0e7e8aed","at":"2026-12-26T18:47:38.295Z"},{"id":"061e0a54-b6ed-4373-aa33-3e9afc058c58","at":"2026-12-26T18:47:38.300Z"},{"id":"cf7197c2-d9a9-4860-ba23-0b45236eca92","at":"2026-12-26T18:47:38.304Z"},{"id":"d2b1ddbd-bd54-4f1d-a354-e5a28c5bab06","at":"2026-12-26T18:47:38.309Z"}],"createdAt":"2026-12-26T18:47:38.295Z","updatedAt":"2026-12-26T18:47:38.309Z","headHash":"690180872ce20a8b0f13bca82a015148abd2f6bf4df1cabcaaf5f491d5a17148","deadline":"2035-12-24T18:47:38.295Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.314+00', 'deploy', NULL, NULL, NULL, 'Delegated 1', '{"title":"Delegated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '0e996ca75c40fa4234a9d7ac042cefda7a4331df1b7ee4ce03ebf83d229274bd', 0, 0, 'pending', '2026-12-26 18:47:38.324+00', '2035-12-24 18:47:38.314+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-26T18:47:38.324Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b015822f-4206-45d1-af86-3efd0b9852a9","at":"2026-12-26T18:47:38.314Z"},{"id":"01a23f94-0477-40b8-b9a5-faa51e74256b","at":"2026-12-26T18:47:38.324Z"}],"createdAt":"2026-12-26T18:47:38.314Z","updatedAt":"2026-12-26T18:47:38.324Z","headHash":"0e996ca75c40fa4234a9d7ac042cefda7a4331df1b7ee4ce03ebf83d229274bd","deadline":"2035-12-24T18:47:38.314Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', 'user:late', 1, false, '2026-12-26 18:47:45.56+00', NULL, NULL, NULL, NULL, 'Overdue', '{"title":"Overdue","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":null,"jobId":null,"tags":{},"requester":"user:late","stages":[{"name":null,"rules":[{"from":["user:nobody"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":3000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, 'd036c92310586d28ddc59f06ece9e1de72e8894a752e3f8d63864b10b9e37932', 0, 0, 'pending', '2026-12-26 18:47:45.56+00', '2026-12-26 18:47:48.56+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"984e5670-93a6-4495-908e-00979efe2b14","at":"2026-12-26T18:47:45.560Z"}],"createdAt":"2026-12-26T18:47:45.560Z","updatedAt":"2026-12-26T18:47:45.560Z","headHash":"d036c92310586d28ddc59f06ece9e1de72e8894a752e3f8d63864b10b9e37932","deadline":"2026-12-26T18:47:48.560Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.337+00', 'deploy', NULL, NULL, NULL, 'Delegate has voted 1', '{"title":"Delegate has voted 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '7d170cd1f9ff9cc207a1a4aefeb5419b16a8664cb5a056da19d302728e21a454', 0, 0, 'pending', '2026-12-26 18:47:38.346+00', '2035-12-24 18:47:38.337+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:dave","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":"For Bob","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-26T18:47:38.346Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":"On a train","holds":["user:bob@example.com"],"at":"2026-12-26T18:47:38.342Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"b7bf8bfb-bdff-40a1-90cb-525cfa32e39f","at":"2026-12-26T18:47:38.337Z"},{"id":"48acf4f9-feee-486d-a6a7-cdd4ed4cbe0a","at":"2026-12-26T18:47:38.342Z"},{"id":"f9622f0a-1ba9-4adc-8bc2-d9889b53094e","at":"2026-12-26T18:47:38.346Z"}],"createdAt":"2026-12-26T18:47:38.337Z","updatedAt":"2026-12-26T18:47:38.346Z","headHash":"7d170cd1f9ff9cc207a1a4aefeb5419b16a8664cb5a056da19d302728e21a454","deadline":"2035-12-24T18:47:38.337Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.356+00', 'deploy', NULL, NULL, NULL, 'Delegation ended 1', '{"title":"Delegation ended 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '79ed2b7a7299c4e8d7ed5eea4cad75e7981778022a28d2e1d6eb8ef90e7a9265', 0, 0, 'pending', '2026-12-26 18:47:38.386+00', '2035-12-24 18:47:38.356+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.386Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":[],"at":"2026-12-26T18:47:38.363Z","revokedAt":"2026-12-26T18:47:38.372Z"}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2441f439-09d7-4492-b5e2-0eb4eaf89257","at":"2026-12-26T18:47:38.356Z"},{"id":"89b7c56e-5746-430a-898e-fc91648d9b9c","at":"2026-12-26T18:47:38.363Z"},{"id":"48f611b9-7760-4b83-bdd8-5cb6eb3ea433","at":"2026-12-26T18:47:38.372Z"},{"id":"a63c1a1e-fc39-4005-9b39-b4d15a6ef92f","at":"2026-12-26T18:47:38.386Z"}],"createdAt":"2026-12-26T18:47:38.356Z","updatedAt":"2026-12-26T18:47:38.386Z","headHash":"79ed2b7a7299c4e8d7ed5eea4cad75e7981778022a28d2e1d6eb8ef90e7a9265","deadline":"2035-12-24T18:47:38.356Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.392+00', 'deploy', NULL, NULL, NULL, 'Delegated twice 1', '{"title":"Delegated twice 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'a886027f77c899ac6b28cb871222eeeb208503a1cb635289eb7c90cbeefee040', 0, 0, 'pending', '2026-12-26 18:47:38.412+00', '2035-12-24 18:47:38.392+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:jürgen@example.com","onBehalfOf":"user:bob@example.com","verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":["user:bob@example.com"],"channel":"api","at":"2026-12-26T18:47:38.412Z"}],"withdrawn":[],"delegations":[{"from":"user:bob@example.com","to":"user:dave","reason":null,"holds":["user:bob@example.com"],"at":"2026-12-26T18:47:38.398Z","revokedAt":null},{"from":"user:dave","to":"user:jürgen@example.com","reason":null,"holds":[],"at":"2026-12-26T18:47:38.405Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6bced4a3-55f6-4311-bb5c-ef10754e6a1b","at":"2026-12-26T18:47:38.392Z"},{"id":"88879447-0695-4e08-8ab4-d26c6c62f852","at":"2026-12-26T18:47:38.398Z"},{"id":"fb1b5d0c-01a5-4e95-a805-180a02874fd0","at":"2026-12-26T18:47:38.405Z"},{"id":"c256c25b-71c1-411b-9812-e30830d33547","at":"2026-12-26T18:47:38.412Z"}],"createdAt":"2026-12-26T18:47:38.392Z","updatedAt":"2026-12-26T18:47:38.412Z","headHash":"a886027f77c899ac6b28cb871222eeeb208503a1cb635289eb7c90cbeefee040","deadline":"2035-12-24T18:47:38.392Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.418+00', 'deploy', NULL, NULL, NULL, 'Discussed 1', '{"title":"Discussed 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Please look","channel":"api","at":"2026-12-26T18:47:38.426Z"},{"by":"user:bob@example.com","text":"Why now?\nSecond line","channel":"api","at":"2026-12-26T18:47:38.432Z"},{"by":"user:ann@example.com","text":"Because ‘of’ it","channel":"api","at":"2026-12-26T18:47:38.437Z"}]', 4, '2313efc7d3d6f191b29e6de21235ee7dd1a4f6ba6e807760758d17764c3cdb04', 0, 0, 'pending', '2026-12-26 18:47:38.437+00', '2035-12-24 18:47:38.418+00', NULL, NULL, NULL, '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f731dd69-0dad-4d46-9ffa-29e8753b072b","at":"2026-12-26T18:47:38.418Z"},{"id":"ed8adce1-cc4a-469c-a00a-290bad2db331","at":"2026-12-26T18:47:38.426Z"},{"id":"0e84cb52-e7af-4136-9cee-eeb0d08dbc47","at":"2026-12-26T18:47:38.432Z"},{"id":"b7e174df-7236-420b-bc6f-9dddf47a4f06","at":"2026-12-26T18:47:38.437Z"}],"createdAt":"2026-12-26T18:47:38.418Z","updatedAt":"2026-12-26T18:47:38.437Z","headHash":"2313efc7d3d6f191b29e6de21235ee7dd1a4f6ba6e807760758d17764c3cdb04","deadline":"2035-12-24T18:47:38.418Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', 'user:jürgen@example.com', 1, false, '2026-12-26 18:47:38.447+00', 'deploy', NULL, NULL, NULL, 'Second stage is open 1', '{"title":"Second stage is open 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'bed467debc5a63df516cd5129497cf2be86c4e6495416312098cf16c7229f20a', 1, 0, 'pending', '2026-12-26 18:47:38.454+00', '2035-12-24 18:47:38.447+00', NULL, NULL, NULL, '{"version":3,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.454Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"414f4201-6dc4-4b28-8f48-ebb8612a4380","at":"2026-12-26T18:47:38.447Z"},{"id":"da64f538-dacf-4719-a163-ce66725e4939","at":"2026-12-26T18:47:38.454Z"}],"createdAt":"2026-12-26T18:47:38.447Z","updatedAt":"2026-12-26T18:47:38.454Z","headHash":"bed467debc5a63df516cd5129497cf2be86c4e6495416312098cf16c7229f20a","deadline":"2035-12-24T18:47:38.447Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', 'user:jürgen@example.com', 1, false, '2026-12-26 18:47:38.47+00', 'deploy', NULL, NULL, NULL, 'Both stages approved 1', '{"title":"Both stages approved 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":"security","rules":[{"from":["group:security"],"min":1}]},{"name":"release","rules":[{"from":["user:bob@example.com"],"min":1},{"from":["group:platform"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 6, '0640d29e873148d9efef666c3d1e4a9ab074094ccdea23cfee0606162ceca55d', 1, 0, 'approved', '2026-12-26 18:47:38.502+00', NULL, '2026-12-26 18:47:38.502+00', 'approved', 'votes', '{"version":6,"revision":3,"stage":1,"votes":[{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.476Z"},{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["user:bob@example.com","group:platform"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.493Z"},{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":1,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.502Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"6187fa1f-6387-41d8-b88c-c38f193e7d35","at":"2026-12-26T18:47:38.470Z"},{"id":"358b922e-917d-48e2-90ca-7db1ffc2bbb5","at":"2026-12-26T18:47:38.476Z"},{"id":"1bea257a-2d5e-4bda-9dee-f4cd58a41446","at":"2026-12-26T18:47:38.493Z"},{"id":"0d3c1049-dedf-456a-b5f2-e5b71b8d7698","at":"2026-12-26T18:47:38.502Z"}],"createdAt":"2026-12-26T18:47:38.470Z","updatedAt":"2026-12-26T18:47:38.502Z","headHash":"0640d29e873148d9efef666c3d1e4a9ab074094ccdea23cfee0606162ceca55d","deadline":"2035-12-24T18:47:38.470Z","decision":{"outcome":"approved","cause":"votes","by":["user:carol@example.com","user:bob@example.com","user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.502Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.537+00', 'deploy', NULL, NULL, NULL, 'Reminded, escalated, timed out 1', '{"title":"Reminded, escalated, timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":1200,"timeoutAction":"escalate","escalation":[{"afterMs":1100,"to":["user:carol@example.com"]}],"remindBeforeMs":[900],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, '6aad94a9d85ebba12c32df0478738689e84f8848fc7bbcede242e1ef993ede7d', 0, 1, 'rejected', '2026-12-26 18:47:39.741+00', NULL, '2026-12-26 18:47:39.741+00', 'rejected', 'timeout', '{"version":4,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":1,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"729e162a-9286-46f0-bb74-aa95dad48cbd","at":"2026-12-26T18:47:38.537Z"}],"createdAt":"2026-12-26T18:47:38.537Z","updatedAt":"2026-12-26T18:47:39.741Z","headHash":"6aad94a9d85ebba12c32df0478738689e84f8848fc7bbcede242e1ef993ede7d","deadline":"2026-12-26T18:47:39.737Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-26T18:47:39.741Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f0e-7658-a20b-c2bba948bba5', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.51+00', 'deploy', NULL, NULL, NULL, 'Timed out 1', '{"title":"Timed out 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '0314cde746576d5763d7c19d5766a8b3c12b55c00c558efca71598bd8344b543', 0, 0, 'rejected', '2026-12-26 18:47:38.943+00', NULL, '2026-12-26 18:47:38.943+00', 'rejected', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fcec7bbd-a31a-488d-9bc9-2702888ab95b","at":"2026-12-26T18:47:38.510Z"}],"createdAt":"2026-12-26T18:47:38.510Z","updatedAt":"2026-12-26T18:47:38.943Z","headHash":"0314cde746576d5763d7c19d5766a8b3c12b55c00c558efca71598bd8344b543","deadline":"2026-12-26T18:47:38.910Z","decision":{"outcome":"rejected","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.943Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f16-74a2-993d-1488e33b24d6', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.519+00', 'deploy', NULL, NULL, NULL, 'Approved by timeout 1', '{"title":"Approved by timeout 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":400,"timeoutAction":"approve","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '294d2ea31eab523fc0d9ac41c4b6f20c886d2439f13693c4fa1c7c25e39b6eb3', 0, 0, 'approved', '2026-12-26 18:47:38.944+00', NULL, '2026-12-26 18:47:38.944+00', 'approved', 'timeout', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1c03696d-0835-4de1-b074-03b68658760c","at":"2026-12-26T18:47:38.519Z"}],"createdAt":"2026-12-26T18:47:38.519Z","updatedAt":"2026-12-26T18:47:38.944Z","headHash":"294d2ea31eab523fc0d9ac41c4b6f20c886d2439f13693c4fa1c7c25e39b6eb3","deadline":"2026-12-26T18:47:38.919Z","decision":{"outcome":"approved","cause":"timeout","by":[],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.944Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.562+00', 'deploy', NULL, NULL, NULL, 'Rejected and out of reach 1', '{"title":"Rejected and out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '34c0940ded63a6976fc0b46de0d7508102ea2a0998efbc6cda17571e8616485e', 0, 0, 'rejected', '2026-12-26 18:47:38.572+00', NULL, '2026-12-26 18:47:38.572+00', 'rejected', 'unreachable', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"No","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.572Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"fb205d47-afe0-4230-a929-7b64f7efdbe3","at":"2026-12-26T18:47:38.562Z"},{"id":"25979d68-3103-430c-97d4-85e32507c36b","at":"2026-12-26T18:47:38.572Z"}],"createdAt":"2026-12-26T18:47:38.562Z","updatedAt":"2026-12-26T18:47:38.572Z","headHash":"34c0940ded63a6976fc0b46de0d7508102ea2a0998efbc6cda17571e8616485e","deadline":"2035-12-24T18:47:38.562Z","decision":{"outcome":"rejected","cause":"unreachable","by":[],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.572Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.553+00', 'deploy', NULL, NULL, NULL, 'Escalated by time 1', '{"title":"Escalated by time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":300,"to":["user:carol@example.com"]},{"afterMs":283823999000,"to":["group:security"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'b3a6825795d5ad63a6d7e77aa8ea741353ac2646c2896dd0d8643c35caf1c6c2', 0, 1, 'pending', '2026-12-26 18:47:38.874+00', '2035-12-24 18:47:38.553+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ef6ee3d1-7e6f-4da6-ad45-29ffc2022004","at":"2026-12-26T18:47:38.553Z"}],"createdAt":"2026-12-26T18:47:38.553Z","updatedAt":"2026-12-26T18:47:38.874Z","headHash":"b3a6825795d5ad63a6d7e77aa8ea741353ac2646c2896dd0d8643c35caf1c6c2","deadline":"2035-12-24T18:47:38.553Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.581+00', 'deploy', NULL, NULL, NULL, 'Escalated because out of reach 1', '{"title":"Escalated because out of reach 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":2,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[{"afterMs":283823999000,"to":["group:security","user:dave"]}],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, '9d7bcbbab3fc3548c00155ab1d038332674f96c6800a3e44edc8f7cb52614772', 0, 1, 'pending', '2026-12-26 18:47:38.588+00', '2035-12-24 18:47:38.581+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":"Not by me","comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.588Z"}],"withdrawn":[],"delegations":[],"escalationLevel":1,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"9d18a62b-699a-4d7a-9490-78f42e6c1505","at":"2026-12-26T18:47:38.581Z"},{"id":"fbeeef1c-73bd-490a-8bf7-d3b277b0ad9d","at":"2026-12-26T18:47:38.588Z"}],"createdAt":"2026-12-26T18:47:38.581Z","updatedAt":"2026-12-26T18:47:38.588Z","headHash":"9d7bcbbab3fc3548c00155ab1d038332674f96c6800a3e44edc8f7cb52614772","deadline":"2035-12-24T18:47:38.581Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f6a-7001-b579-bb0d88b94462', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.602+00', 'deploy', NULL, NULL, NULL, 'Withdrawn 1', '{"title":"Withdrawn 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '52acc12a21b56dfaa360ea2887c66711a60e607624184cebec66685da664b775', 0, 0, 'cancelled', '2026-12-26 18:47:38.615+00', NULL, '2026-12-26 18:47:38.615+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f2752dab-219c-416d-a515-5cf4f8bb8cb4","at":"2026-12-26T18:47:38.602Z"},{"id":"f2bffc55-8793-4775-94f7-117c10b6d409","at":"2026-12-26T18:47:38.615Z"}],"createdAt":"2026-12-26T18:47:38.602Z","updatedAt":"2026-12-26T18:47:38.615Z","headHash":"52acc12a21b56dfaa360ea2887c66711a60e607624184cebec66685da664b775","deadline":"2035-12-24T18:47:38.602Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:ann@example.com"],"reason":"Not needed","inputs":null,"at":"2026-12-26T18:47:38.615Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f90-7d2d-977a-aab425600c81', 'service:ci', 1, false, '2026-12-26 18:47:38.64+00', 'deploy', NULL, NULL, NULL, 'Stopped by an operator 1', '{"title":"Stopped by an operator 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"service:ci","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '7d2d25820c9aa0e836f3132a7430d78967181e9fa975d802d8197f4536add2fe', 0, 0, 'cancelled', '2026-12-26 18:47:38.647+00', NULL, '2026-12-26 18:47:38.647+00', 'cancelled', 'cancel', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"3ca314cd-753a-44fd-a28f-8bb931841b64","at":"2026-12-26T18:47:38.640Z"},{"id":"df163c47-25fe-428c-adbb-a00af459f9cb","at":"2026-12-26T18:47:38.647Z"}],"createdAt":"2026-12-26T18:47:38.640Z","updatedAt":"2026-12-26T18:47:38.647Z","headHash":"7d2d25820c9aa0e836f3132a7430d78967181e9fa975d802d8197f4536add2fe","deadline":"2035-12-24T18:47:38.640Z","decision":{"outcome":"cancelled","cause":"cancel","by":["user:oliver"],"reason":"Freeze","inputs":null,"at":"2026-12-26T18:47:38.647Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0f9e-7007-a4e9-754643871eae', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.654+00', 'deploy', NULL, NULL, NULL, 'Overridden 1', '{"title":"Overridden 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '8b176de2488a1de2e68db59939cf53560401103109ebb054fe3487146f95283c', 0, 0, 'approved', '2026-12-26 18:47:38.668+00', NULL, '2026-12-26 18:47:38.668+00', 'approved', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1c3d1101-c7be-4f9e-8aac-dc38d11ad465","at":"2026-12-26T18:47:38.654Z"},{"id":"78fbe805-1e74-4eff-8f06-92fa4238727d","at":"2026-12-26T18:47:38.668Z"}],"createdAt":"2026-12-26T18:47:38.654Z","updatedAt":"2026-12-26T18:47:38.668Z","headHash":"8b176de2488a1de2e68db59939cf53560401103109ebb054fe3487146f95283c","deadline":"2035-12-24T18:47:38.654Z","decision":{"outcome":"approved","cause":"override","by":["user:oliver"],"reason":"Incident 7","inputs":null,"at":"2026-12-26T18:47:38.668Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.683+00', 'deploy', NULL, NULL, NULL, 'Overridden, no 1', '{"title":"Overridden, no 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'd631b62ea150b8479002f61a65b51d1a72629d4c538a396fd573cb692deaaf74', 0, 0, 'rejected', '2026-12-26 18:47:38.69+00', NULL, '2026-12-26 18:47:38.69+00', 'rejected', 'override', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"a432f883-a8b7-4d76-9992-d44ff9aaf04b","at":"2026-12-26T18:47:38.683Z"},{"id":"e1edde04-21bf-4c33-bad2-2584c764f334","at":"2026-12-26T18:47:38.690Z"}],"createdAt":"2026-12-26T18:47:38.683Z","updatedAt":"2026-12-26T18:47:38.690Z","headHash":"d631b62ea150b8479002f61a65b51d1a72629d4c538a396fd573cb692deaaf74","deadline":"2035-12-24T18:47:38.683Z","decision":{"outcome":"rejected","cause":"override","by":["user:oliver"],"reason":"Incident 8","inputs":null,"at":"2026-12-26T18:47:38.690Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.704+00', 'deploy', NULL, NULL, NULL, 'Approved by condition 1', '{"title":"Approved by condition 1","description":null,"context":{"environment": "staging", "costUsd": 99.5},"contextHash":"sha256:e3e095dc3775431925cf37590f02ab663635eacb584bffb2b8be19cac6ee565a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, 'd284cf07046f3a6b022a495d01f00b06a8874e0c9dd0f753a25f3c6dfbc09889', 0, 0, 'approved', '2026-12-26 18:47:38.704+00', NULL, '2026-12-26 18:47:38.704+00', 'approved', 'auto', '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"2c6cf1a3-5c98-4b15-a30a-2b1a9714d305","at":"2026-12-26T18:47:38.704Z"}],"createdAt":"2026-12-26T18:47:38.704Z","updatedAt":"2026-12-26T18:47:38.704Z","headHash":"d284cf07046f3a6b022a495d01f00b06a8874e0c9dd0f753a25f3c6dfbc09889","deadline":"2035-12-24T18:47:38.704Z","decision":{"outcome":"approved","cause":"auto","by":[],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.704Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0fe0-73c3-9590-23148972d679', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.72+00', 'deploy', NULL, NULL, NULL, 'Condition does not hold 1', '{"title":"Condition does not hold 1","description":null,"context":{"environment": "production", "costUsd": 1},"contextHash":"sha256:83902ae5284f7f8f956e9766d94503598e0c09e7919565eb0e5ffb059937626a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":{"all":[{"path":"/environment","op":"eq","value":"staging"},{"not":{"path":"/costUsd","op":"ge","value":100}}]},"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 1, '8aa6a7067da8fc2ea8cc724a8fc2d54102469b4caab3c2be72bccd46ff9fcb95', 0, 0, 'pending', '2026-12-26 18:47:38.72+00', '2035-12-24 18:47:38.72+00', NULL, NULL, NULL, '{"version":1,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e75001fe-c2b3-496a-b3f9-9cac9b24943f","at":"2026-12-26T18:47:38.720Z"}],"createdAt":"2026-12-26T18:47:38.720Z","updatedAt":"2026-12-26T18:47:38.720Z","headHash":"8aa6a7067da8fc2ea8cc724a8fc2d54102469b4caab3c2be72bccd46ff9fcb95","deadline":"2035-12-24T18:47:38.720Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', 'user:ann@example.com', 1, true, '2026-12-26 18:47:38.727+00', 'deploy', NULL, NULL, NULL, 'Own request 1', '{"title":"Own request 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:ann@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":true,"requireComment":true,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 3, 'c91b38a77d2c93e0ac16decfe8285195cf1d740bf7c1fd11e7a17c8535fab951', 0, 0, 'approved', '2026-12-26 18:47:38.734+00', NULL, '2026-12-26 18:47:38.734+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:ann@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Mine","inputs":null,"stage":0,"holds":["user:ann@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.734Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"1980559d-889a-4d3e-914b-68abb4c252eb","at":"2026-12-26T18:47:38.727Z"},{"id":"f995cee7-3a8b-46e8-9c1c-12e506751ea6","at":"2026-12-26T18:47:38.734Z"}],"createdAt":"2026-12-26T18:47:38.727Z","updatedAt":"2026-12-26T18:47:38.734Z","headHash":"c91b38a77d2c93e0ac16decfe8285195cf1d740bf7c1fd11e7a17c8535fab951","deadline":"2035-12-24T18:47:38.727Z","decision":{"outcome":"approved","cause":"votes","by":["user:ann@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.734Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.749+00', 'deploy', NULL, NULL, NULL, 'Somebody was reminded 1', '{"title":"Somebody was reminded 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":["list@example.com"],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '6e8ad92d954870864850a8b7d479d0ebc5ad318709d2f678484ed3601b642f97', 0, 0, 'pending', '2026-12-26 18:47:38.76+00', '2035-12-24 18:47:38.749+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[],"nudges":1,"escalationLevel":0,"remindersSent":0,"nudgedAt":"2026-12-26T18:47:38.760Z","keys":[],"recentCommands":[{"id":"889fe030-5214-4a75-9b10-2c93a76e8fa2","at":"2026-12-26T18:47:38.749Z"},{"id":"35f7b30f-8294-4f91-a070-7199545976c2","at":"2026-12-26T18:47:38.760Z"}],"createdAt":"2026-12-26T18:47:38.749Z","updatedAt":"2026-12-26T18:47:38.760Z","headHash":"6e8ad92d954870864850a8b7d479d0ebc5ad318709d2f678484ed3601b642f97","deadline":"2035-12-24T18:47:38.749Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.804+00', 'deploy', NULL, NULL, NULL, 'Told a program 1', '{"title":"Told a program 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"ok"}', NULL, 3, '93ebf15ab9e737f135edd10d663737582a03a973f76de8f0bba80cda78fc099b', 0, 0, 'approved', '2026-12-26 18:47:38.811+00', NULL, '2026-12-26 18:47:38.811+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.811Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ef54880a-20e0-4f63-9ce9-35b591421c07","at":"2026-12-26T18:47:38.804Z"},{"id":"f77926e4-3e7c-4607-b3de-a2be73817476","at":"2026-12-26T18:47:38.811Z"}],"createdAt":"2026-12-26T18:47:38.804Z","updatedAt":"2026-12-26T18:47:38.811Z","headHash":"93ebf15ab9e737f135edd10d663737582a03a973f76de8f0bba80cda78fc099b","deadline":"2035-12-24T18:47:38.804Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.811Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.769+00', 'deploy', NULL, NULL, NULL, 'Away 1', '{"title":"Away 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:away@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 2, '4ea439b1bd37b88e7b61fc5c19e05a9d2ae5005fcd07f891c3223f397cdc2e3f', 0, 0, 'pending', '2026-12-26 18:47:38.769+00', '2035-12-24 18:47:38.769+00', NULL, NULL, NULL, '{"version":2,"revision":1,"stage":0,"votes":[],"withdrawn":[],"delegations":[{"from":"user:away@example.com","to":"user:dave","reason":"Out of office.","holds":["user:away@example.com"],"at":"2026-12-26T18:47:38.769Z","revokedAt":null}],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"5400c158-e5d1-4eae-a000-c8ba99113887","at":"2026-12-26T18:47:38.769Z"}],"createdAt":"2026-12-26T18:47:38.769Z","updatedAt":"2026-12-26T18:47:38.769Z","headHash":"4ea439b1bd37b88e7b61fc5c19e05a9d2ae5005fcd07f891c3223f397cdc2e3f","deadline":"2035-12-24T18:47:38.769Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', 'user:jürgen@example.com', 1, false, '2026-12-26 18:47:38.78+00', 'deploy', NULL, NULL, NULL, 'Long words 1', '{"title":"Long words 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:jürgen@example.com","stages":[{"name":null,"rules":[{"from":["group:platform","group:security"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', NULL, 4, 'e574a0d9763c6c281a6980779274ebafba116b6e987a6be10c9b829dbae5d120', 0, 0, 'approved', '2026-12-26 18:47:38.797+00', NULL, '2026-12-26 18:47:38.797+00', 'approved', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. Long. ","inputs":null,"stage":0,"holds":["group:platform"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.786Z"},{"by":"user:carol@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. Länger. ","inputs":null,"stage":0,"holds":["group:security"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.797Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"4e8321ab-54f0-4dfd-a366-90e83721b255","at":"2026-12-26T18:47:38.780Z"},{"id":"1266bd81-2e1a-4d46-80ba-3235c65c169b","at":"2026-12-26T18:47:38.786Z"},{"id":"83d4b088-1e7f-4640-954e-2f5f77a40916","at":"2026-12-26T18:47:38.797Z"}],"createdAt":"2026-12-26T18:47:38.780Z","updatedAt":"2026-12-26T18:47:38.797Z","headHash":"e574a0d9763c6c281a6980779274ebafba116b6e987a6be10c9b829dbae5d120","deadline":"2035-12-24T18:47:38.780Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com","user:carol@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.797Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.818+00', 'deploy', NULL, NULL, NULL, 'Program is gone 1', '{"title":"Program is gone 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"gone"}', NULL, 3, 'e2b88c5937befad33ac40616a4936a9460d252d0e6829112d1af5ff9a3167980', 0, 0, 'approved', '2026-12-26 18:47:38.825+00', NULL, '2026-12-26 18:47:38.825+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.825Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"e38e097e-bc23-46d4-b07f-1539fbb7a5e6","at":"2026-12-26T18:47:38.818Z"},{"id":"f7d9835d-f9fe-4646-bcf2-b1e254df1ce4","at":"2026-12-26T18:47:38.825Z"}],"createdAt":"2026-12-26T18:47:38.818Z","updatedAt":"2026-12-26T18:47:38.825Z","headHash":"e2b88c5937befad33ac40616a4936a9460d252d0e6829112d1af5ff9a3167980","deadline":"2035-12-24T18:47:38.818Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.825Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.834+00', 'deploy', NULL, NULL, NULL, 'Program has no time 1', '{"title":"Program has no time 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":"busy"}', NULL, 3, '3f9442c6689b738e5e4df5d7e1438332225c3b8c966effc7e0a3390977ef7d8e', 0, 0, 'approved', '2026-12-26 18:47:38.848+00', NULL, '2026-12-26 18:47:38.848+00', 'approved', 'votes', '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.848Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"ff3a5064-428a-41b8-90fb-99c4e3c17b4b","at":"2026-12-26T18:47:38.834Z"},{"id":"1584ad5b-e6fa-4e48-9360-08cae8cfbc8b","at":"2026-12-26T18:47:38.848Z"}],"createdAt":"2026-12-26T18:47:38.834Z","updatedAt":"2026-12-26T18:47:38.848Z","headHash":"3f9442c6689b738e5e4df5d7e1438332225c3b8c966effc7e0a3390977ef7d8e","deadline":"2035-12-24T18:47:38.834Z","decision":{"outcome":"approved","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:38.848Z"},"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.949+00', 'deploy', 'create-1', 'a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf', NULL, 'Repeated 1', '{"title":"Repeated 1","description":null,"context":{},"contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com","user:carol@example.com"],"min":2}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[{"by":"user:ann@example.com","text":"Once","channel":"api","at":"2026-12-26T18:47:38.987Z"}]', 3, '9b564fbe9737ab86b89019c27fec60e8062931c173d2fabc457f32a809a02d92', 0, 0, 'pending', '2026-12-26 18:47:38.987+00', '2035-12-24 18:47:38.949+00', NULL, NULL, NULL, '{"version":3,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"approve","reason":null,"comment":"Once","inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:38.972Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[{"scope":"1055fe0d88e57e99a8f51bc3d599b200","bodyHash":"a5826ba2625fab618c067ee37a21e04a9ef249b8e1006753cb15f809f5e56abf"},{"scope":"b7b453fe9cac342e11ca88e2fb6218b6","bodyHash":"46adc9a27116392c1fbd145d3b45ba3f29ed6ea94b210b40da26c6e330aba74c"},{"scope":"833805e502a2a044790deeb52120932b","bodyHash":"58d5087cb7a933b55929da323d69fa6a9a268060ea745e8f25b9b6a2e623a068"}],"recentCommands":[{"id":"e041937a-9d73-4f55-bfc7-74eb33cef7e1","at":"2026-12-26T18:47:38.949Z"},{"id":"634c54cc-3487-4ad3-b41b-fa487ac8f150","at":"2026-12-26T18:47:38.972Z"},{"id":"63c6ed68-d9d3-4a0b-82c2-3f38f96c195d","at":"2026-12-26T18:47:38.987Z"}],"createdAt":"2026-12-26T18:47:38.949Z","updatedAt":"2026-12-26T18:47:38.987Z","headHash":"9b564fbe9737ab86b89019c27fec60e8062931c173d2fabc457f32a809a02d92","deadline":"2035-12-24T18:47:38.949Z","decision":null,"erased":false}', NULL);
INSERT INTO public.approval_requests VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', 'user:ann@example.com', 1, false, '2026-12-26 18:47:38.996+00', 'deploy', NULL, NULL, NULL, '(erased)', '{"title":"(erased)","description":null,"context":{},"contextHash":"sha256:cf72c30777fee3d88995fa393f946601bd490a165b6dcbcaada1c3f99371d7dd","workflowId":"deploy","jobId":null,"tags":{},"requester":"user:ann@example.com","stages":[{"name":null,"rules":[{"from":["user:bob@example.com"],"min":1}]}],"requireMinRejections":1,"allowSelfApproval":false,"requireComment":false,"timeoutMs":283824000000,"timeoutAction":"reject","escalation":[],"remindBeforeMs":[],"autoApprove":null,"inputs":[],"priority":"normal","notifyUsers":[],"notifyChannels":["in-app"],"callback":null}', '[]', 4, '51d9a5f8480936577e7678a540fc653975a05e53b62f05d57b532b34199ccd5d', 0, 0, 'rejected', '2026-12-26 18:47:39.083+00', NULL, '2026-12-26 18:47:39.037+00', 'rejected', 'votes', '{"version":4,"revision":1,"stage":0,"votes":[{"by":"user:bob@example.com","onBehalfOf":null,"verdict":"reject","reason":null,"comment":null,"inputs":null,"stage":0,"holds":["user:bob@example.com"],"says":[],"channel":"api","at":"2026-12-26T18:47:39.037Z"}],"withdrawn":[],"delegations":[],"escalationLevel":0,"remindersSent":0,"nudgedAt":null,"keys":[],"recentCommands":[{"id":"f24fa998-7837-49d8-8322-cb3c941e025f","at":"2026-12-26T18:47:38.996Z"},{"id":"31c6046c-3c32-43ae-9c55-4f2e88ed8160","at":"2026-12-26T18:47:39.037Z"},{"id":"f2299416-a0e2-421b-980d-6f0f9b25e803","at":"2026-12-26T18:47:39.083Z"}],"createdAt":"2026-12-26T18:47:38.996Z","updatedAt":"2026-12-26T18:47:39.083Z","headHash":"51d9a5f8480936577e7678a540fc653975a05e53b62f05d57b532b34199ccd5d","deadline":"2035-12-24T18:47:38.996Z","decision":{"outcome":"rejected","cause":"votes","by":["user:bob@example.com"],"reason":null,"inputs":null,"at":"2026-12-26T18:47:39.037Z"},"erased":true}', NULL);


--
-- Data for Name: approval_search; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search VALUES ('01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', '''1'' ''10'' ''a'' ''deploy'' ''grosse:10'' ''job-1'' ''markdown*'' ''payments'' ''quoted"'' ''some'' ''team:payments'' ''waits'' ''μm'' ''日本'' ''本''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0d58-7370-ab96-d2fa7b0c5862', '''1'' ''deploy'' ''ever'' ''for'' ''waits''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0d65-7d47-9eb5-22215a85deb4', '''1'' ''anybody'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', '''1'' ''anybody'' ''approved'' ''deploy'' ''has''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', '''1'' ''approved'' ''deploy'' ''inputs'' ''with''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', '''1'' ''deploy'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', '''1'' ''deploy'' ''of'' ''one'' ''rejections'' ''two''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', '''1'' ''back'' ''deploy'' ''taken'' ''vote''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', '''1'' ''again'' ''deploy'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', '''1'' ''delegated'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', '''1'' ''delegate'' ''deploy'' ''has'' ''voted''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', '''1'' ''delegation'' ''deploy'' ''ended''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', '''1'' ''delegated'' ''deploy'' ''twice''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', '''1'' ''deploy'' ''discussed''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', '''1'' ''deploy'' ''is'' ''open'' ''second'' ''stage''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', '''1'' ''approved'' ''both'' ''deploy'' ''stages''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f0e-7658-a20b-c2bba948bba5', '''1'' ''deploy'' ''out'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f16-74a2-993d-1488e33b24d6', '''1'' ''approved'' ''by'' ''deploy'' ''timeout''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f29-7bcb-965b-58a01cf1b4dd', '''1'' ''deploy'' ''escalated,'' ''out'' ''reminded,'' ''timed''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', '''1'' ''by'' ''deploy'' ''escalated'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', '''1'' ''and'' ''deploy'' ''of'' ''out'' ''reach'' ''rejected''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', '''1'' ''because'' ''deploy'' ''escalated'' ''of'' ''out'' ''reach''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f6a-7001-b579-bb0d88b94462', '''1'' ''deploy'' ''withdrawn''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f90-7d2d-977a-aab425600c81', '''1'' ''an'' ''by'' ''deploy'' ''operator'' ''stopped''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0f9e-7007-a4e9-754643871eae', '''1'' ''deploy'' ''overridden''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0fbb-7eab-ba2e-fc2578d60c12', '''1'' ''deploy'' ''no'' ''overridden,''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0fcf-752a-84be-52b7ac7bfbbc', '''1'' ''approved'' ''by'' ''condition'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0fe0-73c3-9590-23148972d679', '''1'' ''condition'' ''deploy'' ''does'' ''hold'' ''not''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', '''1'' ''deploy'' ''own'' ''request''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', '''1'' ''deploy'' ''reminded'' ''somebody'' ''was''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', '''1'' ''away'' ''deploy''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', '''1'' ''deploy'' ''long'' ''words''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', '''1'' ''a'' ''deploy'' ''program'' ''told''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', '''1'' ''deploy'' ''gone'' ''is'' ''program''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', '''1'' ''deploy'' ''has'' ''no'' ''program'' ''time''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', '''1'' ''deploy'' ''repeated''');
INSERT INTO public.approval_search VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', '''overdue''');


--
-- Data for Name: approval_search_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_search_version VALUES (3);


--
-- Data for Name: approval_votes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_votes VALUES ('01a2b3ae-0d6c-7137-8662-7dab7bf9813e', '2026-12-26 18:47:38.1+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', '2026-12-26 18:47:38.167+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0daf-787d-99f3-55200fce4806', '2026-12-26 18:47:38.19+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0def-7c44-9731-617c3953278c', '2026-12-26 18:47:38.233+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', '2026-12-26 18:47:38.249+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e02-7a44-ae86-cb6487a992c8', '2026-12-26 18:47:38.255+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', '2026-12-26 18:47:38.309+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', '2026-12-26 18:47:38.324+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', '2026-12-26 18:47:38.342+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', '2026-12-26 18:47:38.346+00', 'user:dave', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', '2026-12-26 18:47:38.386+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', '2026-12-26 18:47:38.398+00', 'user:bob@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', '2026-12-26 18:47:38.405+00', 'user:dave', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', '2026-12-26 18:47:38.412+00', 'user:jürgen@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', '2026-12-26 18:47:38.454+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', '2026-12-26 18:47:38.476+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', '2026-12-26 18:47:38.493+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0ee6-7f50-88b1-7af249d1708e', '2026-12-26 18:47:38.502+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0f42-7057-b4f4-906e3b1e961f', '2026-12-26 18:47:38.572+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', '2026-12-26 18:47:38.588+00', 'user:bob@example.com', 'reject');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-0fe7-75ee-aaf9-dbee2101c618', '2026-12-26 18:47:38.734+00', 'user:ann@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', '2026-12-26 18:47:38.769+00', 'user:away@example.com', 'delegated');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', '2026-12-26 18:47:38.786+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-101c-7cfd-a304-985d593a162a', '2026-12-26 18:47:38.797+00', 'user:carol@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-1034-79ef-9e88-2b4396478c68', '2026-12-26 18:47:38.811+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-1042-7394-a4f0-85e80214aa14', '2026-12-26 18:47:38.825+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-1052-7666-b835-a33eee79eca1', '2026-12-26 18:47:38.848+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', '2026-12-26 18:47:38.972+00', 'user:bob@example.com', 'approve');
INSERT INTO public.approval_votes VALUES ('01a2b3ae-10f4-74b3-a28b-066b5597df77', '2026-12-26 18:47:39.037+00', 'user:bob@example.com', 'reject');


--
-- Data for Name: approval_wakeups; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0d24-7894-83ab-aa4fee58a8fd', '2035-12-24 18:47:38.021+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0d65-7d47-9eb5-22215a85deb4', '2035-12-24 18:47:38.085+00', 2, 12);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e17-7afc-b637-0c2cf42efef3', '2035-12-24 18:47:38.263+00', 2, 17);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e37-7a5f-98b2-02d7154cdfa6', '2035-12-24 18:47:38.295+00', 2, 14);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e4b-77d4-807a-eb544400a5af', '2035-12-24 18:47:38.314+00', 2, 25);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e61-710d-aa1c-bf5a481a6e03', '2035-12-24 18:47:38.337+00', 2, 23);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e74-7bf8-9b7c-1d121d1cbae1', '2035-12-24 18:47:38.356+00', 2, 21);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0e98-7a51-bf88-5915292b8605', '2035-12-24 18:47:38.392+00', 2, 19);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0eb2-7c57-bcee-790789c38868', '2035-12-24 18:47:38.418+00', 2, 0);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0ecf-706d-9b76-86c61e8dc4a9', '2035-12-24 18:47:38.447+00', 2, 5);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0f55-7840-8a76-7824a0260eab', '2035-12-24 18:47:38.581+00', 2, 5);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0fe0-73c3-9590-23148972d679', '2035-12-24 18:47:38.72+00', 2, 5);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0ffd-78bb-a9c0-251a72ed8fd1', '2035-12-24 18:47:38.749+00', 2, 7);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-1011-7665-9ebc-0accf0fd2ca7', '2035-12-24 18:47:38.769+00', 2, 1);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', '2035-12-24 18:47:37.553+00', 0, 27);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-0f37-7b37-843f-2dd8f0553789', '2035-12-24 18:47:38.553+00', 2, 27);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-1085-7f2d-bfa9-ed2f3203dc54', '2035-12-24 18:47:38.949+00', 2, 4);
INSERT INTO public.approval_wakeups VALUES ('01a2b3ae-2a98-78db-8a73-1cd6f8958acb', '2026-12-26 18:47:48.56+00', 2, 11);


--
-- Data for Name: audit_roots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit_roots VALUES (1, 'eyJhbGciOiJFUzI1NiIsImtpZCI6ImFvYXF3UTYxVXM5TnFQekF3UlJJRGh0djRoV1ItRk5uQW9Gay1NUlJwQUUifQ.eyJudW1iZXIiOjEsImF0IjoiMjAyNi0xMi0yNlQxODo0NzozMS4wNThaIiwicG9zaXRpb24iOjAsImFwcHJvdmFscyI6MCwicm9vdCI6ImUzYjBjNDQyOThmYzFjMTQ5YWZiZjRjODk5NmZiOTI0MjdhZTQxZTQ2NDliOTM0Y2E0OTU5OTFiNzg1MmI4NTUiLCJwcmV2aW91cyI6bnVsbH0.u5FY1Y8Y-t3ka5LP66fbGrjUzp86_t7F-SZKV-w7UnhrEdKdkGkNMwxpdo8OMXJOPvCe9voLF6morsN0u74dIg');


--
-- Data for Name: cluster_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cluster_nodes VALUES ('vm-63b592af', 'http://127.0.0.1:60975', 'akka.tcp://approvals@127.0.0.1:44741', 913319072, 1, 'up', '0.1.0+3241a9b2b2dda8da5932f42accb28f863f47b836', '2026-12-26 18:47:29.55398+00', '2026-12-26 18:47:45.439891+00', 0.6, NULL, NULL, '{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29}', 0, 17, 28);


--
-- Data for Name: collected_decisions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: confirm_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: data_protection_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.data_protection_keys VALUES ('key-1dc1d977-1295-4ed3-ad6b-dde4d191eaa6', '<key id="1dc1d977-1295-4ed3-ad6b-dde4d191eaa6" version="1"><creationDate>2026-12-26T18:47:28.5026881Z</creationDate><activationDate>2026-12-26T18:47:28.5026881Z</activationDate><expirationDate>2027-03-26T18:47:28.5026881Z</expirationDate><descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60"><descriptor><encryption algorithm="AES_256_CBC" /><validation algorithm="HMACSHA256" /><masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection"><!-- Warning: the key below is in an unencrypted form. --><value>S7xksjnZnJftcL+dloW7MOzzFfPdNh5iJwmuGlMQZeYdvVC3w2JNEOeAwmZtXIOsIKpwoqoirzAdJFZDwsG7+g==</value></masterKey></descriptor></descriptor></key>', '2026-12-26 18:47:28.589406+00');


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

INSERT INTO public.disabled_destinations VALUES ('webhook', 'gone', 'The endpoint says that it is gone (410).', '2026-12-26 18:47:39.077568+00', 'ea4c2a6def747d5c80c42c2c68172ac0fe55b696560b04015569978fed0f2778');


--
-- Data for Name: ended_sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: known_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.known_people VALUES ('user:away@example.com', '{}', 2, '2026-12-26 18:47:31.812+00', false, '2026-12-26 18:47:31.866743+00', NULL, '2026-12-26 18:47:31.812+00');
INSERT INTO public.known_people VALUES ('user:ann@example.com', '{group:platform}', 3, '2026-12-26 18:47:31.908+00', false, '2026-12-26 18:47:32.083592+00', NULL, '2026-12-26 18:47:31.908+00');
INSERT INTO public.known_people VALUES ('user:bob@example.com', '{group:platform}', 3, '2026-12-26 18:47:31.92+00', false, '2026-12-26 18:47:32.083684+00', NULL, '2026-12-26 18:47:31.92+00');
INSERT INTO public.known_people VALUES ('user:carol@example.com', '{group:security}', 3, '2026-12-26 18:47:31.879+00', false, '2026-12-26 18:47:32.083694+00', NULL, '2026-12-26 18:47:31.879+00');
INSERT INTO public.known_people VALUES ('user:dave', '{}', 2, '2026-12-26 18:47:31.933+00', false, '2026-12-26 18:47:32.083702+00', NULL, '2026-12-26 18:47:31.933+00');
INSERT INTO public.known_people VALUES ('user:jürgen@example.com', '{group:sicherheit}', 3, '2026-12-26 18:47:31.938+00', false, '2026-12-26 18:47:32.083706+00', NULL, '2026-12-26 18:47:31.938+00');
INSERT INTO public.known_people VALUES ('user:oliver', '{}', 8, '2026-12-26 18:47:31.944+00', false, '2026-12-26 18:47:32.083713+00', NULL, '2026-12-26 18:47:31.944+00');
INSERT INTO public.known_people VALUES ('user:alice', '{}', 4, '2026-12-26 18:47:39.101+00', false, '2026-12-26 18:47:39.103073+00', NULL, '2026-12-26 18:47:39.101+00');
INSERT INTO public.known_people VALUES ('user:late', '{}', 1, '2026-12-26 18:47:45.558+00', false, '2026-12-26 18:47:45.560431+00', NULL, '2026-12-26 18:47:45.558+00');


--
-- Data for Name: notification_reads; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notification_reads VALUES ('f60a4b42-3354-80f0-a6e1-0eb14eb4a44e', 'user:bob@example.com', '2026-12-26 18:47:44.943+00');
INSERT INTO public.notification_reads VALUES ('c61fb588-0a57-8997-a520-19e031e1ce11', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('77e1ea3f-914a-81a9-b1b4-378f95f8ce29', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('89b28020-a82f-8bc4-a2c5-92c05e946eea', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('35cf80d3-1eed-8737-bc55-7203b5f9ed51', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('f4a2f167-a4e6-86d3-890c-1f42a8cd554f', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('c7edd581-d476-8b7a-947d-e05f561f483f', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('075a8c90-0f27-8ed7-a759-442ad57b2798', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('40d446d6-272d-8e94-a88a-fffb6900d123', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('36101f22-a74b-8e92-9a9f-e71d56f97c8a', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('0b6c1214-eb85-85b3-82b1-92b8a7d226dc', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('c1d7565b-0159-8a8c-ae8a-0db1dc5a7e12', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('5a2c391f-919b-8d6a-a221-2b939e6ec2f3', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('5212203d-e5a5-834a-82de-24470d1e4b57', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('eb9b378c-e975-8a8d-a36a-17cbd243f10e', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('b0e2e827-e75f-8b01-b8eb-3f7e53076346', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');
INSERT INTO public.notification_reads VALUES ('dead0f5c-41c9-88f4-808e-2429dbcfcabf', 'user:carol@example.com', '2026-12-26 18:47:44.96+00');


--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: person_names; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: person_subjects; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: policy_changes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_migrations VALUES (1, 'initial', '54337c9be5c85d60d39e52a98c94b77f7deb85b5f94eb925fd604860e948b0ad', '2026-12-26 18:47:28.129261+00', 1);
INSERT INTO public.schema_migrations VALUES (2, 'audit_roots', 'f85c680fb5a3f20dd997f5fd9b349693b68dd5efc689c4ede679c0143068d580', '2026-12-26 18:47:28.2547+00', 1);
INSERT INTO public.schema_migrations VALUES (3, 'compatible_from', 'ae094405c7713688ad656c443eaff1b1211e750936ea9fae3a39e09238059161', '2026-12-26 18:47:28.266454+00', 1);
INSERT INTO public.schema_migrations VALUES (4, 'ended_sessions', '2434af84043c4ab1afce9a39c206ec22ce91159bf51f12f4edf7884e3ddc4e2b', '2026-12-26 18:47:28.267863+00', 1);
INSERT INTO public.schema_migrations VALUES (5, 'signed_out_people', '718f2d9050a5a8bb58ca518f97e3785da5fdc685a225f0de9099279e2a38e727', '2026-12-26 18:47:28.275297+00', 1);
INSERT INTO public.schema_migrations VALUES (6, 'retry_key', 'ddb6b5cf6c4d1c1be98baac425208b8aed98488a60e3bdc22035e33a65dddbe3', '2026-12-26 18:47:28.284045+00', 1);
INSERT INTO public.schema_migrations VALUES (7, 'sign_out_key', 'fda5c41494e1b23d27da9788ed38f6d72dbd43cc2021a571bdf941e99a6445d0', '2026-12-26 18:47:28.286434+00', 1);
INSERT INTO public.schema_migrations VALUES (8, 'assignees_by_priority', '4ffc7f2080c1d29caa3938c6316f0af369f455bb00fed39f69ed1a8130e6b462', '2026-12-26 18:47:28.287574+00', 1);
INSERT INTO public.schema_migrations VALUES (9, 'credential_age', '1ae5dc5331e7c8e3d4637a42e55c689838cc760a0d1fde29cca326bb58368c17', '2026-12-26 18:47:28.290818+00', 1);
INSERT INTO public.schema_migrations VALUES (10, 'session_renewals', '339354e5dcb98fead911284adf2a800ae2675b5704153977dab9db8b832aa119', '2026-12-26 18:47:28.291727+00', 1);
INSERT INTO public.schema_migrations VALUES (11, 'search_quotes', '64cfdf5e27a8a2bebeb41b5aa7e4e88ad9717427d890f52608f2c0b3eecad00e', '2026-12-26 18:47:28.29647+00', 1);
INSERT INTO public.schema_migrations VALUES (12, 'disabled_address', '0e59ed1226ec3437ca94b23bb1a7763cd1b9cd92c4a647262f831aa183a27978', '2026-12-26 18:47:28.297608+00', 1);
INSERT INTO public.schema_migrations VALUES (13, 'statistics_lists', 'a132d59dc56f8b6c96303edf60412d3f8e1ba90e20d646bd148458993467d18e', '2026-12-26 18:47:28.298667+00', 1);
INSERT INTO public.schema_migrations VALUES (14, 'idempotency_keys', 'db8db7a9d7eede49227890b56a7b4936d8c0da10c45e3ef7332a294bd04048d6', '2026-12-26 18:47:28.300403+00', 1);
INSERT INTO public.schema_migrations VALUES (15, 'key_collation', 'd24b4edf640ace514f9757ebf021b8cc3d893db64790dc632146dcae09b52579', '2026-12-26 18:47:28.306433+00', 1);
INSERT INTO public.schema_migrations VALUES (16, 'due_deliveries', 'b592821ac98d25191fe17467ef16cf5c1d4e8e594faa4fcc26f79aa7d9d4bcdf', '2026-12-26 18:47:28.351687+00', 1);
INSERT INTO public.schema_migrations VALUES (17, 'delegated_at_creation', '3f07c18a818a71ca28bc386f6421102afaa06ade420fcb2e6b24419895855f76', '2026-12-26 18:47:28.353928+00', 1);
INSERT INTO public.schema_migrations VALUES (18, 'approved_jobs', 'fe744f386516733e93175dda551a070c4d83992002aae0ecc70989ac9837ee28', '2026-12-26 18:47:28.355334+00', 1);
INSERT INTO public.schema_migrations VALUES (19, 'collected_decisions', 'e533cc8758b72b11720029b03a127d1fa64c6bebcf1e4f627cbcefd5897d1145', '2026-12-26 18:47:28.35689+00', 1);
INSERT INTO public.schema_migrations VALUES (20, 'named_policies', '0d6b96c23fba628cf11660dc774cb218af0d1c32e58fd3d978a3953ad078f1de', '2026-12-26 18:47:28.360877+00', 1);
INSERT INTO public.schema_migrations VALUES (21, 'token_keys', '4af3c77bdc3bcae15d028726b02d8551fb41a094aa4e912a43756d7cc602d686', '2026-12-26 18:47:28.364581+00', 1);
INSERT INTO public.schema_migrations VALUES (22, 'search_labels', 'ac2ad31cf49ebc8596f2b758f42f60b8de4cffb8cfad27d1e573e876fc6e7b38', '2026-12-26 18:47:28.367868+00', 1);
INSERT INTO public.schema_migrations VALUES (23, 'people', '2f9719cd200d0716277f6160a8e4e79290359160e70c708e035fc6995cb1316a', '2026-12-26 18:47:28.368666+00', 1);
INSERT INTO public.schema_migrations VALUES (24, 'directory', 'c56799bcde77d13b7b1c4a517cbc5dfd66f9f7f4e4b32765f0af1df78915339d', '2026-12-26 18:47:28.390548+00', 1);
INSERT INTO public.schema_migrations VALUES (25, 'sessions', 'a4d8bd8f0692d292876ccb636c2010579abbe6feee9231a949af460bfa1a559e', '2026-12-26 18:47:28.413548+00', 1);
INSERT INTO public.schema_migrations VALUES (26, 'allowances', 'fb4ebb02f33a22bfd89b63a01742aad80127a73d84d2b2b9c03b63db4f7ac285', '2026-12-26 18:47:28.421031+00', 1);
INSERT INTO public.schema_migrations VALUES (28, 'agents', 'ce739e40da61855c3ed26d10619ec8a4489aab1eebd822d79ed41bdd2e9dfc2f', '2026-12-26 18:47:28.426906+00', 1);


--
-- Data for Name: session_renewals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signed_out_people; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: signing_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.signing_keys VALUES (1, 'aoaqwQ61Us9NqPzAwRRIDhtv4hWR-FNnAoFk-MRRpAE', '{"kty":"EC","kid":"aoaqwQ61Us9NqPzAwRRIDhtv4hWR-FNnAoFk-MRRpAE","alg":"ES256","use":"sig","crv":"P-256","x":"OeJp9ncoO3_Um2M3Xn-PyAQohTSP5MGMysK72hSY8tM","y":"y32CpGfJ6f9VxsT1WPbOwOrY0ib1r5ioV4_z727QDuc"}', 'CfDJ8HfZwR2VEtNOrWvd5NGR6qbZaFDJhOGR+hDHjmckG45v9PzvKmVrON3cRfxS6Oir8asQyHU197BZkxXPDRXQrgvFZ/DtMXhJkRp0SPc0lz0FBQsuakugpo2Y/IzM8veDOw2gC0bxE4TvntlOJBwC+Uip0QGJ8Ph+j/Dn+/Dn1GIXtZnFsb7E5iFeS15H7PqnfSy/ziI25LN3VAm74qsiycrfLLiJTsZo/c0rPeZZBUQGyvHIEdstMGmf40/pnoBXuLU85LgMIkRynh6V0ChhM3M6hDM7UY75TgWWcuuNwsCE', '2026-12-26 18:47:29.603401+00');


--
-- Data for Name: token_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: user_preferences; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.user_preferences VALUES ('user:away@example.com', '{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":{"from":"2026-01-01T00:00:00.000Z","to":"2035-01-01T00:00:00.000Z","delegate":"user:dave"}}', '2026-12-26 18:47:31.864721+00', '2035-01-01 00:00:00+00');
INSERT INTO public.user_preferences VALUES ('user:carol@example.com', '{"channels":{"requested":["in-app"],"reminder":[]},"timeZone":null,"quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":null}', '2026-12-26 18:47:31.905143+00', NULL);


--
-- Name: approval_audit_log_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.approval_audit_log_position_seq', 106, true);


--
-- Name: cluster_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.cluster_ids', 1, true);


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
-- Name: known_people known_people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.known_people
    ADD CONSTRAINT known_people_pkey PRIMARY KEY (person);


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
-- Name: signed_out_people_signed_out_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX signed_out_people_signed_out_at ON public.signed_out_people USING btree (signed_out_at);


--
-- Name: user_preferences_away_until; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX user_preferences_away_until ON public.user_preferences USING btree (away_until) WHERE (away_until IS NOT NULL);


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
-- PostgreSQL database dump complete
--


