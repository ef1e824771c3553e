// Signs in with the device flow of the package openid-client.  node device-client.mjs SERVER_URL
import * as client from "openid-client";

const server = new URL(process.argv[2]);
const endpoints = {
  issuer: server.origin,
  device_authorization_endpoint: new URL("api/device/code", server).href,
  token_endpoint: new URL("api/device/token", server).href,
};
const config = new client.Configuration(endpoints, "test", undefined, client.None());
client.allowInsecureRequests(config);

const started = await client.initiateDeviceAuthorization(config, { scope: "vote" });
console.log(started.user_code);
const tokens = await client.pollDeviceAuthorizationGrant(config, started);
const me = await client.fetchProtectedResource(config, tokens.access_token, new URL("api/me", server), "GET");
console.log(tokens.scope, (await me.json()).principal);
