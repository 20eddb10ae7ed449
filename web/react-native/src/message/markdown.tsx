import {
  isTooComplex,
  scriptDirectionOf,
  useStreamedText,
} from "@quorate/react/internal";
import type { List, Nodes, Parents, Table } from "mdast";
import { fromMarkdown } from "mdast-util-from-markdown";
import { gfmFromMarkdown } from "mdast-util-gfm";
import { gfm } from "micromark-extension-gfm";
import { memo, type ReactNode } from "react";
import {
  Platform,
  ScrollView,
  Text as Span,
  StyleSheet,
  View,
} from "react-native";
import { useColors } from "../config.js";
import { Direction } from "../ui/direction.js";
import { layout } from "../ui/layout.js";
import { Text } from "../ui/text.js";
import { Link } from "./text.js";

/** GitHub-flavoured Markdown. HTML stays text, and pictures become links, since their host would learn who reads them. */
export function Markdown({
  text,
  streaming,
}: {
  text: string;
  streaming: boolean;
}): ReactNode {
  return (
    <Direction
      dir={scriptDirectionOf(text)}
      aria-busy={streaming}
      style={styles.blocks}
    >
      <Parsed text={useStreamedText(text, streaming) || "…"} />
    </Direction>
  );
}

const Parsed = memo(function Parsed({ text }: { text: string }) {
  if (isTooComplex(text)) return <Text natural>{text}</Text>;
  return childrenOf(
    fromMarkdown(text, {
      extensions: [gfm()],
      mdastExtensions: [gfmFromMarkdown()],
    }),
    Block,
  );
});

function childrenOf(parent: Parents, Part: typeof Block): ReactNode {
  return parent.children.map((node, i) => <Part key={i} node={node} />);
}

function Block({ node }: { node: Nodes }): ReactNode {
  const { hover, muted } = useColors();
  switch (node.type) {
    case "heading":
      return (
        <Text natural bold role="heading" size="title">
          {childrenOf(node, Inline)}
        </Text>
      );
    case "code":
      return (
        <ScrollView horizontal style={[styles.pre, { backgroundColor: hover }]}>
          <Text natural size="small" style={[styles.code, styles.cell]}>
            {node.value}
          </Text>
        </ScrollView>
      );
    case "blockquote":
    case "footnoteDefinition":
      return (
        <View style={[styles.quote, { borderColor: muted }]}>
          {childrenOf(node, Block)}
        </View>
      );
    case "list":
      return <Items list={node} />;
    case "table":
      return <Grid table={node} />;
    case "thematicBreak":
      return <View style={[styles.rule, { borderColor: muted }]} />;
    default:
      return (
        <Text natural>
          <Inline node={node} />
        </Text>
      );
  }
}

function Items({ list }: { list: List }): ReactNode {
  return list.children.map((item, i) => (
    <View key={i} style={styles.item}>
      <Text>
        {typeof item.checked === "boolean"
          ? "☐☑"[Number(item.checked)]
          : list.ordered
            ? `${(list.start ?? 1) + i}.`
            : "•"}
      </Text>
      <View style={[layout.shrink, styles.blocks]}>
        {childrenOf(item, Block)}
      </View>
    </View>
  ));
}

function Grid({ table }: { table: Table }): ReactNode {
  const { muted } = useColors();
  return (
    <ScrollView horizontal style={styles.pre}>
      <View>
        {table.children.map((row, y) => (
          <View
            key={y}
            style={[styles.rule, styles.row, { borderColor: muted }]}
          >
            {row.children.map((cell, x) => (
              <Text
                key={x}
                size="secondary"
                bold={y === 0}
                style={styles.column}
              >
                {childrenOf(cell, Inline)}
              </Text>
            ))}
          </View>
        ))}
      </View>
    </ScrollView>
  );
}

function Inline({ node }: { node: Nodes }): ReactNode {
  switch (node.type) {
    case "strong":
    case "emphasis":
    case "delete":
      return <Span style={styles[node.type]}>{childrenOf(node, Inline)}</Span>;
    case "inlineCode":
      return <Span style={styles.code}>{node.value}</Span>;
    case "link":
      return <Link href={node.url}>{childrenOf(node, Inline)}</Link>;
    case "image":
      return <Link href={node.url}>{node.alt || node.url}</Link>;
    case "definition":
      return <Link href={node.url}>{`[${node.label}] ${node.url}`}</Link>;
    case "footnoteReference":
    case "imageReference":
      return `[${node.label}]`;
    case "break":
      return "\n";
    default:
      return "children" in node
        ? childrenOf(node, Inline)
        : "value" in node && node.value;
  }
}

const styles = StyleSheet.create({
  blocks: { gap: 6 },
  strong: { fontWeight: "600" },
  emphasis: { fontStyle: "italic" },
  delete: { textDecorationLine: "line-through" },
  code: { fontFamily: Platform.OS === "ios" ? "Menlo" : "monospace" },
  pre: { flexGrow: 0, borderRadius: 8 },
  cell: { padding: 8 },
  column: { width: 120, padding: 4 },
  quote: { gap: 6, paddingStart: 8, borderStartWidth: 3 },
  rule: { borderBottomWidth: StyleSheet.hairlineWidth },
  row: { flexDirection: "row" },
  item: { flexDirection: "row", gap: 6 },
});
