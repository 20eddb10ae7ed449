import type { AppAction } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Item } from "./item.js";
import { useOverlay } from "./sheet.js";

/** The app's own entries of a sheet. */
export function AppItems({ actions }: { actions: AppAction[] }): ReactNode {
  const { close } = useOverlay();
  return actions.map(({ label, icon, danger, run }, index) => (
    <Item
      key={index}
      label={label}
      leading={icon}
      danger={danger}
      onPress={() => {
        close();
        run();
      }}
    />
  ));
}
