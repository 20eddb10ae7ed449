import {
  useEffect,
  type DragEvent as ReactDragEvent,
  type RefObject,
} from "react";
import { useStrings } from "../config.js";
import { useSession } from "../hooks/provider.js";

const hasFiles = ({ dataTransfer }: Pick<DragEvent, "dataTransfer">) =>
  !!dataTransfer?.types.includes("Files");

/** Keeps the browser from opening a file that is dropped where nothing takes it. */
export function refuseDrop(event: ReactDragEvent): void {
  if (
    !hasFiles(event) ||
    event.defaultPrevented ||
    (event.target as Element).matches("input[type=file]")
  )
    return;
  event.preventDefault();
  event.dataTransfer.dropEffect = "none";
}

/** Takes files that are dropped on the conversation or the thread around an element of its composer. */
export function useDrop(
  inside: RefObject<HTMLElement | null>,
  thread: boolean,
  onFiles?: (files: File[]) => void,
): void {
  const { dropFiles, noFolders } = useStrings();
  const { report } = useSession();
  useEffect(() => {
    if (!onFiles) return;
    const element = inside.current!;
    const composer = element.closest(".qr-composer") ?? element;
    const zone =
      element.closest<HTMLElement>(
        thread ? ".qr-column" : ".qr-conversation",
      ) ?? composer.parentElement!;
    const mounted = new AbortController();
    const unmark = () => delete zone.dataset.qrDrop;
    const on = (
      type: "dragenter" | "dragover" | "drop",
      take: (data: DataTransfer) => void,
    ) =>
      zone.addEventListener(
        type,
        (event) => {
          // A thread inside the conversation comes first, and a dialog has its own purpose.
          if (
            !hasFiles(event) ||
            event.defaultPrevented ||
            (event.target as Element).closest("dialog, input[type=file]")
          )
            return unmark();
          event.preventDefault();
          take(event.dataTransfer!);
        },
        mounted,
      );
    for (const type of ["dragenter", "dragover"] as const)
      on(type, () => (zone.dataset.qrDrop = dropFiles));
    zone.addEventListener(
      "dragleave",
      ({ relatedTarget }) => zone.contains(relatedTarget as Node) || unmark(),
      mounted,
    );
    on("drop", ({ items }) => {
      unmark();
      const all = [...items].filter(({ kind }) => kind === "file");
      const files = all.filter((one) => !one.webkitGetAsEntry()?.isDirectory);
      if (files.length < all.length) report(new Error(noFolders));
      onFiles(files.flatMap((one) => one.getAsFile() ?? []));
      composer.querySelector("textarea")?.focus();
    });
    return () => {
      mounted.abort();
      unmark();
    };
  }, [inside, thread, onFiles, report, dropFiles, noFolders]);
}
