import {
  maxPendingFiles,
  outgoingFile,
  readBytes,
  trayOf,
  useAttachments,
  type PendingFile,
} from "@quorate/react/internal";
import { useCallback, type ReactNode } from "react";
import { ScrollView, StyleSheet, View } from "react-native";
import { useColors, useStrings } from "../config.js";
import { LocalFile } from "../message/attachment.js";
import { Chip, IconButton } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import type { Place } from "./composer.js";
import { Note } from "./notes.js";

/** The files of a draft, and those that hold a message up. */
export function Tray({ conversation, thread }: Place): ReactNode {
  const strings = useStrings();
  const { hover } = useColors();
  const attachments = useAttachments(conversation, thread);
  const { remove, setOriginal, tooMany } = attachments;
  const { shown, preparing, problems, captions } = trayOf(attachments);
  return (
    <>
      {captions.map((caption, i) => (
        <Note key={i} icon="clock" title={strings.notSentYet(caption)} />
      ))}
      {preparing.length > 0 && (
        <Note icon="clock" title={strings.preparingFiles(preparing.length)} />
      )}
      {problems.map(({ id, name, status, message }) => (
        <Note
          key={id}
          danger
          icon="warning"
          title={strings[status === "lost" ? "fileLost" : "cannotStrip"](name)}
        >
          {message && status === "unstripped" && (
            <Chip
              label={strings.sendAnyway}
              onPress={() => setOriginal(true, id)}
            />
          )}
          {message && (
            <Chip label={strings.remove} onPress={() => remove(id)} />
          )}
        </Note>
      ))}
      {tooMany && (
        <Note
          danger
          icon="warning"
          title={strings.tooManyFiles(maxPendingFiles)}
        />
      )}
      {shown.some(({ kind }) => kind === "video") && (
        <Note icon="warning" title={strings.videoUnchanged} />
      )}
      {shown.length > 0 && (
        <ScrollView
          horizontal
          aria-label={strings.attachments}
          keyboardShouldPersistTaps="always"
          style={styles.tray}
          contentContainerStyle={styles.files}
        >
          {shown.map((file) => (
            <View
              key={file.id}
              style={[styles.file, { backgroundColor: hover }]}
            >
              <Preview file={file} />
              <IconButton
                icon="close"
                label={`${strings.remove} ${file.kind === "voice" ? strings.audio : file.name}`}
                onPress={() => remove(file.id)}
              />
            </View>
          ))}
        </ScrollView>
      )}
    </>
  );
}

function Preview({ file }: { file: PendingFile }): ReactNode {
  const content = outgoingFile(file).file;
  const read = useCallback(() => readBytes(content), [content]);
  return <LocalFile tile id={file.id} file={file} read={read} />;
}

const styles = StyleSheet.create({
  tray: { flexGrow: 0 },
  files: { alignItems: "center", gap: 8, paddingHorizontal: 10, paddingTop: 8 },
  file: { ...layout.line, gap: 0, padding: 6, paddingEnd: 0, borderRadius: 14 },
});
