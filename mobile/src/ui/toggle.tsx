import { useMutation } from "@tanstack/react-query";
import { Switch, View } from "react-native";
import { ErrorNotice } from "./notice.tsx";
import { Text } from "./text.tsx";
import { useColors } from "./theme.ts";

interface Props {
  label: string;
  isOn: boolean;
  save: (isOn: boolean) => Promise<unknown>;
}

/** A switch that flips back, with an error, if saving fails. */
export function Toggle({ label, isOn, save }: Props) {
  const { accent, lineStrong } = useColors();
  const { mutate, isPending, variables, error } = useMutation({ mutationFn: save });
  return (
    <>
      <View style={{ flexDirection: "row", alignItems: "center", gap: 12, minHeight: 44 }}>
        <Text aria-hidden style={{ flex: 1 }}>
          {label}
        </Text>
        <Switch
          aria-label={label}
          trackColor={{ true: accent, false: lineStrong }}
          value={isPending ? variables : isOn}
          disabled={isPending}
          onValueChange={(next) => mutate(next)}
        />
      </View>
      <ErrorNotice error={error} />
    </>
  );
}
