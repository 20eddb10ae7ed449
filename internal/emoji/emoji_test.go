package emoji

import "testing"

func TestIs(t *testing.T) {
	const scotland = "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"
	for _, s := range []string{"👍", "👍🏽", "❤", "❤️", "🆗", "©️", "1️⃣", "🇯🇵", "🏴", scotland, "👨‍👩‍👧‍👦", "👩🏻‍❤️‍💋‍👨🏿", "🏳️‍🌈", "🙂‍↔️"} {
		if !Is(s) {
			t.Errorf("%q is refused", s)
		}
	}
	for _, s := range []string{
		"", "\ufe0f", "\u200d", "\xff", "a", "1", "like", ":tada:", "👍 x", "👍👍", "👍\u200d", "12\u20e3", "a\u20e3", "❶", "𝐀",
		"🇦", "🇫🇺", "🇯🇵🇯🇵", "🅰\u200d🅱", "👍\u200d👍\u200d👍\u200d👍\u200d👍", "🏴\U000e0068\U000e0069\U000e007f",
	} {
		if Is(s) {
			t.Errorf("%q is accepted", s)
		}
	}
}
