import { CameraView, useCameraPermissions } from "expo-camera";
import { View } from "react-native";
import { PermissionDenied } from "../device/errors.ts";
import { ErrorNotice } from "../ui/notice.tsx";
import { Text } from "../ui/text.tsx";

export function Scanner({ onScan }: { onScan: (text: string) => void }) {
  const [permission] = useCameraPermissions({ request: true });

  if (!permission) {
    return null;
  }
  if (!permission.granted) {
    return <ErrorNotice error={new PermissionDenied("camera")} />;
  }

  return (
    <View style={{ gap: 8 }}>
      <CameraView
        testID="scanner"
        style={{ height: 240 }}
        barcodeScannerSettings={{ barcodeTypes: ["qr"] }}
        onBarcodeScanned={({ data }) => onScan(data)}
      />
      <Text variant="small">
        On a computer, open the admin panel and select My notifications to see the code.
      </Text>
    </View>
  );
}
