/** Draws a report's series with uPlot. */
import { useEffect, useEffectEvent, useRef } from "react";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { formatCount, formatDateRange, formatDuration } from "./strings.ts";
import styles from "./trend.module.css";
import type { PeriodStats } from "./types.ts";

/** The grid lines of the response time axis, in seconds. It's logarithmic, because night waits are far longer. */
const TIME_TICKS = [1, 10, 60, 300, 900, 3_600, 14_400, 86_400, 604_800, 5_184_000, 63_072_000];

interface Props {
  kind: keyof typeof CHARTS;
  label: string;
  series: readonly PeriodStats[];
  /** Called on hover or tap. */
  onSelect: (point: PeriodStats) => void;
  /** Called on a mouse click. A tap only selects, since fingers are wider than a day. */
  onOpen: (point: PeriodStats) => void;
}

export function TrendChart({ kind, label, series, onSelect, onOpen }: Props) {
  const container = useRef<HTMLDivElement>(null);
  const handlePointer = useEffectEvent((point: PeriodStats, event: MouseEvent) => {
    const isMouseClick =
      event.type === "pointerup" && "pointerType" in event && event.pointerType === "mouse";
    if (isMouseClick && event.button === 0) {
      onOpen(point);
    } else {
      onSelect(point);
    }
  });

  useEffect(() => {
    const element = container.current;
    if (!element) {
      return;
    }

    const chart = createChart(element, CHARTS[kind](series), series);
    for (const type of ["mousemove", "pointerup"] as const) {
      chart.over.addEventListener(type, (event) => {
        const point = series[chart.posToIdx(event.clientX - chart.over.getBoundingClientRect().left)];
        if (point) {
          handlePointer(point, event);
        }
      });
    }

    const stopWatching = followSizeAndTheme(chart, element);
    return () => {
      stopWatching();
      chart.destroy();
    };
  }, [kind, series]);

  return <div ref={container} className={styles.chart} role="img" aria-label={label} />;
}

interface ChartSpec {
  height: number;
  lines: { values: (number | null)[]; style: uPlot.Series }[];
  range: uPlot.Range.MinMax;
  axis: uPlot.Axis;
}

/** Read at each redraw, so that it follows the theme. */
const color = (name: string) => () =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim();

const CHARTS = {
  chats(series: readonly PeriodStats[]): ChartSpec {
    const values = series.map(({ stats }) => stats.chats);
    const paths = uPlot.paths.bars?.({ size: [0.7, 48], radius: 0.15 });
    return {
      height: 130,
      lines: [
        {
          values,
          style: { ...(paths && { paths }), fill: color("--accent"), width: 0, points: { show: false } },
        },
      ],
      range: [0, Math.max(1, ...values)],
      axis: { incrs: wholeSteps(7), values: (_, ticks) => ticks.map(formatCount) },
    };
  },
  response(series: readonly PeriodStats[]): ChartSpec {
    const scaled = (figure: "median_s" | "p90_s") =>
      series.map(({ stats }) => (stats[figure] === null ? null : Math.log10(Math.max(1, stats[figure]))));
    const median = scaled("median_s");
    const p90 = scaled("p90_s");

    const ticks = TIME_TICKS.map(Math.log10);
    const known = [...median, ...p90].filter((value) => value !== null);
    const low = ticks.filter((tick) => tick <= Math.min(Math.log10(60), ...known)).at(-1) ?? 0;
    const high = ticks.find((tick) => tick >= Math.max(Math.log10(900), ...known)) ?? Math.max(...known);

    const line = (name: string) => ({
      stroke: color(name),
      width: 2,
      // Without points, a day between two days with no replies would be invisible.
      points: { show: true, size: series.length > 62 ? 3 : 5, fill: color(name) },
    });
    return {
      height: 200,
      lines: [
        { values: p90, style: { ...line("--ink-soft"), width: 1.5, dash: [5, 4] } },
        { values: median, style: line("--accent") },
      ],
      range: [low, high],
      axis: {
        splits: () => ticks.filter((tick) => tick >= low && tick <= high),
        values: (_, splits) => splits.map((split) => formatDuration(Math.round(10 ** split))),
      },
    };
  },
};

/** 1, 2, 5, 10, 20, 50, and so on. */
function wholeSteps(digits: number): number[] {
  return Array.from({ length: digits }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
}

function createChart(element: HTMLElement, spec: ChartSpec, series: readonly PeriodStats[]): uPlot {
  const axis = {
    stroke: color("--ink-soft"),
    font: `12px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
  };
  const dateLabel = (index: number) => {
    const from = series[index]?.from;
    return from ? formatDateRange({ from, to: from }) : "";
  };
  const options: uPlot.Options = {
    width: element.clientWidth,
    height: spec.height,
    padding: [10, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { x: false, y: false }, sync: { key: "reports" } },
    scales: { x: { time: false, range: [-0.5, series.length - 0.5] }, y: { range: spec.range } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 56,
        grid: { show: false },
        incrs: [1, 2, 4, 7, 14, 28, 56, 112],
        values: (_, ticks) => ticks.map(dateLabel),
      },
      { ...axis, size: 44, grid: { stroke: color("--line"), width: 1 }, ...spec.axis },
    ],
    series: [{}, ...spec.lines.map(({ style }) => style)],
  };
  return new uPlot(
    options,
    [series.map((_, index) => index), ...spec.lines.map(({ values }) => values)],
    element,
  );
}

/** Returns a function that stops watching. */
function followSizeAndTheme(chart: uPlot, element: HTMLElement): () => void {
  const redraw = () => chart.setSize({ width: element.clientWidth, height: chart.height });
  const size = new ResizeObserver(redraw);
  const theme = new MutationObserver(redraw);
  const systemTheme = matchMedia("(prefers-color-scheme: dark)");
  size.observe(element);
  theme.observe(document.documentElement, { attributeFilter: ["data-theme"] });
  systemTheme.addEventListener("change", redraw);
  return () => {
    size.disconnect();
    theme.disconnect();
    systemTheme.removeEventListener("change", redraw);
  };
}
