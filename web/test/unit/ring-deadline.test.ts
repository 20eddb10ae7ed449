import { Calls, CallState } from "@quorate/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { fakeClient, pass } from "../lib/fake.js";

const hour = 3_600_000;
const setClock = (by: number) => vi.setSystemTime(Date.now() + by);

/** Opens a view with a call that has 20 s left. The node's clock is `skew` ahead, and the device's is set after the sign-in. */
async function ringing({ skew = 0, setBy = 0 } = {}) {
  const { client, dialled } = fakeClient({ silenceMillis: 1e8 });
  const node = await dialled();
  const now = BigInt(Date.now() + skew);
  await node.welcome(64, { heartbeatMillis: 1e8, serverMillis: now });
  setClock(setBy);
  const calls = new Calls(client);
  onTestFinished(() => calls.close());
  await node.answer(await node.one("subscribe"), {
    case: "subscribed",
    value: { logs: [{ log: {} }] },
  });
  const call = {
    id: "c",
    conversation: "tea",
    caller: "ann",
    invitees: [
      { user: "tom", state: CallState.RINGING },
      { user: "ben", state: CallState.REJECTED },
    ],
    startedMillis: now - 40_000n,
    deadlineMillis: now + 20_000n,
  };
  await node.answer(await node.one("listCalls"), {
    case: "calls",
    value: { calls: [call] },
  });
  expect(calls.ringing).toHaveLength(1);
  return { calls, node };
}

test.each([
  { offline: false },
  { offline: true },
  { offline: true, skew: hour },
  { offline: true, skew: -hour },
  { offline: true, setBy: hour },
  { offline: true, setBy: -hour },
  { offline: true, setWhileRinging: -hour },
  { offline: false, setWhileRinging: hour },
])("a ring ends at its deadline: %o", async (when) => {
  const { calls, node } = await ringing(when);
  const changes = vi.fn();
  calls.on("change", changes);
  if (when.offline) await node.die();
  setClock(when.setWhileRinging ?? 0);
  await pass(20_900);
  expect(calls.ringing).toHaveLength(1);
  await pass(200);
  expect(calls.ringing).toEqual([]);
  expect(calls.get("c")?.invitees.map(({ state }) => state)).toEqual([
    CallState.TIMED_OUT,
    CallState.REJECTED,
  ]);
  expect(changes).toHaveBeenCalledOnce();
});

test("a ring ends when the device wakes up offline after its deadline", async () => {
  const { calls, node } = await ringing();
  await node.die();
  setClock(hour);
  await pass(1000);
  expect(calls.ringing).toEqual([]);
});

test("a closed view changes no more", async () => {
  const { calls } = await ringing();
  const { version } = calls;
  calls.close();
  await pass(30_000);
  expect(calls.version).toBe(version);
});
