import { configure, screen } from "@testing-library/react-native";
import { Linking, ScrollView, type ScrollViewProps } from "react-native";

jest.mock("react-native-keyboard-controller", () =>
  jest.requireActual<object>("react-native-keyboard-controller/jest"),
);
jest.mock(
  "react-native-safe-area-context",
  () =>
    jest.requireActual<{ default: object }>(
      "react-native-safe-area-context/jest/mock",
    ).default,
);
// Jest has no layout. The list is 800 high, and each row 60.
jest.mock("@shopify/flash-list/dist/recyclerview/utils/measureLayout", () => {
  const box = (height: number) => () => ({ x: 0, y: 0, width: 400, height });
  return {
    ...jest.requireActual<object>(
      "@shopify/flash-list/dist/recyclerview/utils/measureLayout",
    ),
    measureParentSize: box(800),
    measureFirstChildLayout: box(800),
    measureItemLayout: box(60),
  };
});

/** Reports a scroll of the message list, as the native view would. */
function scroll(view: { props: ScrollViewProps }, wanted: number): void {
  if (view.props.testID !== "messages" || screen.isDetached) return;
  const lists = screen.UNSAFE_queryAllByProps({ testID: "messages" });
  const data = lists.findLast(({ props }) => props.data)?.props.data as
    unknown[] | undefined;
  const height = 60 * (data?.length ?? 0);
  const y = Math.max(Math.min(wanted, height - 800), 0);
  const nativeEvent = {
    contentOffset: { x: 0, y },
    contentSize: { width: 400, height },
    layoutMeasurement: { width: 400, height: 800 },
  };
  view.props.onScroll?.({ nativeEvent } as never);
}
Object.assign(ScrollView.prototype, {
  scrollTo(this: ScrollView, { y = 0 }) {
    setTimeout(() => scroll(this, y));
  },
  scrollToEnd(this: ScrollView) {
    setTimeout(() => scroll(this, Infinity));
  },
});
jest.spyOn(Linking, "openURL").mockResolvedValue(undefined);

// WAIT=8000 lets a failing test end sooner, while you work on it.
configure({ asyncUtilTimeout: Number(process.env.WAIT ?? 60_000) });

// A real cluster answers at any time, also outside `act`. Any other complaint of React fails the test.
let complaints: unknown[][] = [];
beforeEach(() => {
  complaints = [];
  jest.spyOn(console, "error").mockImplementation((...args: unknown[]) => {
    if (!String(args[0]).includes("act(")) complaints.push(args);
  });
});
afterEach(() => expect(complaints).toEqual([]));
