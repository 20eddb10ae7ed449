import { defineMessageType } from "@quorate/react";

const price = (cents: number, locale?: string) =>
  (cents / 100).toLocaleString(locale, { style: "currency", currency: "EUR" });

export const order = defineMessageType({
  type: "order",
  parse(value) {
    const { id, item, cents } = value as Record<string, unknown>;
    if (
      typeof id !== "number" ||
      typeof item !== "string" ||
      typeof cents !== "number"
    )
      throw new Error("not an order");
    return { id, item, cents };
  },
  summary: ({ id, item }) => `Order ${id}: ${item}`,
  View: ({ data }) => (
    <div className="flex w-72 max-w-full items-center gap-3 rounded-md border border-stone-300 bg-white p-3">
      <span
        className="grid size-12 place-items-center rounded bg-amber-100 text-2xl"
        aria-hidden
      >
        📦
      </span>
      <div className="min-w-0 flex-1">
        <p className="text-xs text-stone-600">Order {data.id}</p>
        <p className="truncate font-semibold">{data.item}</p>
      </div>
      <span className="rounded bg-brand px-2 py-1 text-sm text-white">
        {price(data.cents)}
      </span>
    </div>
  ),
});
