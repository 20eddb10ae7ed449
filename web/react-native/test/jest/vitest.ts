// What web/test/lib/cluster.ts imports from Vitest.
export const { beforeAll, afterAll } = globalThis;
