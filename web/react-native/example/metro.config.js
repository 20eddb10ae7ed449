// Only for the checkout, where Quorate's packages are not installed. An app needs no such file.
const path = require("node:path");
const { getDefaultConfig } = require("expo/metro-config");

const kit = path.resolve(__dirname, "..");
const config = getDefaultConfig(__dirname);
config.watchFolders = [path.dirname(kit)];
config.resolver.extraNodeModules = { "@quorate/react-native": kit };
// The hooks would find the web kit's React, and an app must have only one.
config.resolver.resolveRequest = (context, name, platform) =>
  context.resolveRequest(
    /^react($|\/)/.test(name)
      ? { ...context, originModulePath: __filename }
      : context,
    name,
    platform,
  );

module.exports = config;
