import type { ReactElement, ReactNode, Ref } from "react";
import {
  Virtualizer,
  type VirtualizerHandle,
  type VirtualizerProps,
} from "virtua";
import { hasLayout } from "./layout.js";

interface VirtualListProps<T> extends VirtualizerProps<T> {
  /** It stays null where there is no layout. */
  handle: Ref<VirtualizerHandle>;
  data: readonly T[];
  children: (item: T, index: number) => ReactElement;
}

/** Renders the items near the viewport. Without layout there is no viewport, so it renders all. */
export function VirtualList<T>({
  handle,
  ...props
}: VirtualListProps<T>): ReactNode {
  if (hasLayout()) return <Virtualizer ref={handle} {...props} />;
  const List = props.as === "ul" ? "ul" : "div";
  const Item = props.item === "li" ? "li" : "div";
  return (
    <List>
      {props.data.map(props.children).map((element) => (
        <Item key={element.key}>{element}</Item>
      ))}
    </List>
  );
}
