import {
  MessageBoundary,
  groupingOf,
  isUnsent,
  millisOf,
  unsentMessage,
  useNoticeRun,
  useNoticeText,
  useUser,
  type Notice,
  type Row,
} from "@quorate/react/internal";
import { Fragment, memo, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useColors, useConfig } from "../config.js";
import { MessageView, type MessageViewProps } from "../message/view.js";
import { Chip } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { Text } from "../ui/text.js";

interface RowProps extends Omit<
  MessageViewProps,
  "message" | "unsent" | "continued"
> {
  row: Row;
  previous?: Row;
  /** The notices since the previous row. That row shows them, so that they stay in place when a message follows. */
  before?: readonly Notice[];
  /** The notices up to the next row. */
  after?: readonly Notice[];
  firstUnread: boolean;
  highlighted: boolean;
}

/** A message in the list, with the dividers above it and the notices below it. */
export const ListRow = memo(function ListRow({
  row,
  previous,
  before,
  after,
  firstUnread,
  highlighted,
  ...view
}: RowProps): ReactNode {
  const { strings, formats, theme } = useConfig();
  const user = useUser();
  const { newDay, continued } = groupingOf(row, {
    ...{ user, previous, before, firstUnread },
  });
  const content = isUnsent(row)
    ? { message: unsentMessage(row, user), unsent: row }
    : { message: row };
  return (
    <View testID="message">
      {before && !previous && <Notices notices={before} />}
      {newDay && <Note bold>{formats.day(millisOf(row))}</Note>}
      {firstUnread && <UnreadDivider />}
      <View style={highlighted && { backgroundColor: theme.colors.tint }}>
        <MessageBoundary
          version={row}
          fallback={<Note>{strings.unsupported}</Note>}
        >
          <MessageView {...view} {...content} continued={continued} />
        </MessageBoundary>
      </View>
      {after && <Notices notices={after} previousMillis={millisOf(row)} />}
    </View>
  );
});

function Note(props: { bold?: boolean; children: string }): ReactNode {
  return <Text size="small" tone="muted" style={styles.note} {...props} />;
}

function UnreadDivider(): ReactNode {
  const { strings } = useConfig();
  const style = [styles.note, { backgroundColor: useColors().tint }];
  return (
    <Text role="heading" size="small" tone="accent" bold style={style}>
      {strings.newMessages}
    </Text>
  );
}

/** Who has joined or left between two messages, and the like. A long run is collapsed. */
export function Notices({
  notices,
  previousMillis,
}: {
  notices: readonly Notice[];
  previousMillis?: number;
}): ReactNode {
  const { shown, days, toggle } = useNoticeRun(notices, previousMillis);
  return (
    <>
      {toggle && (
        <View style={styles.toggle}>
          <Chip label={toggle.label} onPress={toggle.run} />
        </View>
      )}
      {shown.map((notice, i) => (
        <Fragment key={notice.offset}>
          {days[i] && <Note bold>{days[i]}</Note>}
          <NoticeLine notice={notice} />
        </Fragment>
      ))}
    </>
  );
}

function NoticeLine({ notice }: { notice: Notice }): ReactNode {
  return <Note>{useNoticeText(notice)}</Note>;
}

const styles = StyleSheet.create({
  note: {
    ...layout.centerText,
    marginVertical: 4,
    paddingHorizontal: 24,
    paddingVertical: 4,
  },
  toggle: { ...layout.center, padding: 4 },
});
