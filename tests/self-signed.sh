#!/bin/sh
# Writes key.pem and certificate.pem for the TLS tests of the Python and TypeScript clients.
# Usage: self-signed.sh FOLDER IP_ADDRESS FIRST_YEAR LAST_YEAR
set -eu
cd "$1"
: >index.txt
cat >ca.cnf <<END
[authority]
database = index.txt
new_certs_dir = .
rand_serial = yes
policy = names
x509_extensions = extensions
[names]
commonName = supplied
[extensions]
subjectAltName = IP:$2
END
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=approvals -keyout key.pem -out request.pem
# Before OpenSSL 3.4, only "openssl ca" can set the start of the validity period.
openssl ca -batch -notext -config ca.cnf -name authority -md sha256 -selfsign -keyfile key.pem -in request.pem -out certificate.pem \
  -startdate "${3}0101000000Z" -enddate "${4}1231000000Z"
