// Otherwise each build may ask the npm registry for a newer Next.js.
export default { experimental: { agentUpgrade: false } };
