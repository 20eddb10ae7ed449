import { expect, test } from "vitest";
import { codes, outcome, pass, signedIn } from "../lib/fake.js";

test("with wait: false, a call waits for a failover but not for an upgrade", async () => {
  const { client, node } = await signedIn();
  let result: unknown;
  void outcome(client.call("listInvitations", {}, { wait: false })).then(
    (one) => (result = one),
  );
  for (const text of ["no leader", "this needs a newer format level"]) {
    await node.answer(await node.one("listInvitations"), {
      case: "error",
      value: { code: codes.unavailable, text },
    });
    await pass(1000);
  }
  expect(result).toMatchObject({ code: "unavailable" });
  expect(String(result)).toContain("format level");
});
