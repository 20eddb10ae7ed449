import type { ReactNode } from "react";
import { Item } from "./item.js";
import { Sheet, useOverlay } from "./sheet.js";

interface ChoiceProps<Value> {
  label: string;
  value?: Value;
  /** Each value with its label. */
  options: readonly (readonly [Value, string])[];
  onChange: (value: Value) => void;
}

/** A sheet with some options. */
export function ChoiceSheet<Value>({
  label,
  value,
  options,
  onChange,
}: ChoiceProps<Value>): ReactNode {
  const { close } = useOverlay();
  return (
    <Sheet title={label}>
      {options.map(([option, text]) => (
        <Item
          key={text}
          label={text}
          checked={value === undefined ? undefined : option === value}
          onPress={() => {
            close();
            onChange(option);
          }}
        />
      ))}
    </Sheet>
  );
}

/** A setting, whose options open in a sheet. */
export function Choice<Value>(props: ChoiceProps<Value>): ReactNode {
  const { show } = useOverlay();
  return (
    <Item
      label={props.label}
      detail={props.options.find(([one]) => one === props.value)?.[1]}
      onPress={() => show(<ChoiceSheet {...props} />)}
    />
  );
}
