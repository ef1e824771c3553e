/** The version in package.json. The build keeps the two equal. */
export const version = "0.0.0";
