import { useEffect, useEffectEvent, useRef } from "react";
import uPlot from "uplot";
import { count } from "../format.js";

interface PlotProps {
  /** Unix seconds, ascending. */
  times: number[];
  /** Up to two series, by label. A null is a gap. The labels must not change. */
  series: Record<string, (number | null)[]>;
  format?: (value: number) => string;
  /** Draws a bar for each UTC day. */
  daily?: boolean;
  /** The axis reaches at least this value. 4 avoids fractions on it. */
  leastMax?: number;
}

// These have enough contrast on both the light and the dark background.
const colors = ["#7479f5", "#d97706"];
const axis = {
  stroke: "#7b8496",
  grid: { stroke: "#7b849626", width: 1 },
  ticks: { show: false },
};
const height = 190;

function options(
  { series, format = count, daily, leastMax = 0.05 }: PlotProps,
  width: number,
): uPlot.Options {
  const label = (seconds: number) =>
    daily
      ? new Date(seconds * 1000).toISOString().slice(5, 10)
      : new Date(seconds * 1000).toTimeString().slice(0, 8).replace(/:00$/, "");
  return {
    width,
    height,
    tzDate: daily
      ? (seconds) => uPlot.tzDate(new Date(seconds * 1000), "UTC")
      : undefined,
    cursor: { y: false, drag: { x: false }, sync: { key: "page" } },
    scales: {
      x: daily ? { range: (_, min, max) => [min - 43200, max + 43200] } : {},
      y: {
        range: (_, _min, max) => [0, Math.max((max || 1) * 1.1, leastMax)],
      },
    },
    axes: [
      { ...axis, size: 28, space: 80, values: (_, ticks) => ticks.map(label) },
      { ...axis, size: 78, values: (_, ticks) => ticks.map((v) => format(v)) },
    ],
    series: [
      {
        label: daily ? "Day" : "Time",
        value: (_, v) => (v == null ? "latest" : label(v)),
      },
      ...Object.keys(series).map((name, i): uPlot.Series => ({
        label: name,
        stroke: colors[i],
        width: 1.5,
        fill: `${colors[i]}${daily ? "99" : "14"}`,
        ...(daily && {
          paths: uPlot.paths.bars!({ size: [0.7] }),
          points: { show: false },
        }),
        value: (plot, _, s, index) => {
          const value = plot.data[s]?.at(index ?? -1);
          return value == null ? "–" : format(value);
        },
      })),
    ],
  };
}

/** A plot over time. Its legend has the latest values, or those under the pointer, as text. */
export function Plot(props: PlotProps) {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const data = useEffectEvent((): uPlot.AlignedData => [
    props.times,
    ...Object.values(props.series),
  ]);
  const create = useEffectEvent(
    (into: HTMLElement) =>
      new uPlot(options(props, into.clientWidth), data(), into),
  );
  useEffect(() => {
    const into = box.current!;
    const created = (plot.current = create(into));
    const resized = new ResizeObserver(() =>
      created.setSize({ width: into.clientWidth, height }),
    );
    resized.observe(into);
    return () => {
      resized.disconnect();
      created.destroy();
    };
  }, []);
  useEffect(() => plot.current?.setData(data()), [props.times, props.series]);
  return <div className="plot" ref={box} />;
}
