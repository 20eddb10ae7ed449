package appsettings

import "testing"

func TestHardenOnlyTightens(t *testing.T) {
	settings := map[string]string{"rate.send": "5", "rate.read": "99999", "rate.write": "0", "rate.upload-bytes": "10MB"}
	for _, change := range Harden(settings) {
		settings[change.Setting] = change.To
	}
	if err := Check(settings); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"rate.send": "5", "rate.upload-bytes": "10MB", "rate.read": "1200", "rate.write": "300", "conversation.join": "invited", "conversation.ids": "app",
		"conversation.adders": "unblocked",
	} {
		if settings[name] != want {
			t.Errorf("%s is %q, want %q", name, settings[name], want)
		}
	}
	if again := Harden(settings); again != nil {
		t.Errorf("a second run changes %v", again)
	}
}

func TestSizes(t *testing.T) {
	for text, want := range map[string]int64{"12": 12, "2MB": 2e6, "3GiB": 3 << 30, "-1": 0, "MB": 0, "1.5GB": 0, "5M": 0, "9999999999TiB": 0} {
		texts := map[string]string{SettingStorageQuota: text}
		if got, err := ParseAbuseSettings(texts).Storage, Check(texts); got != want || (err == nil) != (want > 0) {
			t.Errorf("%q is %d, %v; want %d", text, got, err, want)
		}
	}
}
