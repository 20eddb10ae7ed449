import {
  reportReasons,
  reportTitle,
  useAction,
  useReport,
  type ReportTarget,
} from "@quorate/react/internal";
import { useState, type ReactNode } from "react";
import { View } from "react-native";
import { useStrings } from "../config.js";
import { Button } from "../ui/buttons.js";
import { ErrorNote, Input } from "../ui/fields.js";
import { Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { Sheet, useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";

/** Reports a message, a group or a user to the app's moderators. */
export function ReportSheet({ target }: { target: ReportTarget }): ReactNode {
  const strings = useStrings();
  const { close } = useOverlay();
  const report = useReport();
  const { busy, error, run } = useAction();
  const reasons = reportReasons(strings);
  const [category, setCategory] = useState(reasons[0]![0]);
  const [details, setDetails] = useState("");
  const [sent, setSent] = useState(false);
  const reason = [category, details.trim()].filter(Boolean).join(": ");
  return (
    <Sheet title={reportTitle(target, strings)}>
      {sent ? (
        <View style={layout.padded}>
          <Text role="alert">{strings.reportSent}</Text>
          <Button primary label={strings.acknowledge} onPress={close} />
        </View>
      ) : (
        <>
          {reasons.map(([value, label]) => (
            <Item
              key={value}
              label={label}
              checked={value === category}
              onPress={() => setCategory(value)}
            />
          ))}
          <View style={layout.padded}>
            <Input
              label={strings.reportDetails}
              value={details}
              onChangeText={setDetails}
            />
            <ErrorNote error={error} />
            <Button
              primary
              label={strings.sendReport}
              disabled={busy}
              onPress={() =>
                run(
                  () => report(target, reason),
                  () => setSent(true),
                )
              }
            />
          </View>
        </>
      )}
    </Sheet>
  );
}
