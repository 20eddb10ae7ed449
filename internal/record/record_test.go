package record

import "testing"

func TestEncode(t *testing.T) {
	got, err := Of("message", "text", "<你好>\n", "empty", "", "none", []string{}, "never", Time(0), "time", Time(1500)).
		With("more", Record{"json", Bytes([]byte("[ [0] ]")), "binary", Bytes([]byte{0xff}), "text", Bytes([]byte("{")), "nothing", Bytes(nil)}).Encode()
	const want = `{
    "type": "message",
    "text": "<你好>\n",
    "time": "1970-01-01T00:00:01.500Z",
    "more": {
      "json": [[0]],
      "binary": {
        "base64": "/w=="
      },
      "text": "{"
    }
  }`
	if string(got) != want || err != nil {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}
