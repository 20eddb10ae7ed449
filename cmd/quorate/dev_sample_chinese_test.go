package main

import (
	"slices"
	"strings"
	"testing"
	"unicode"
)

func TestEverySampleHasChinese(t *testing.T) {
	script := slices.Concat(append(sampleDirectChats(sampleChinese), sampleCommentary())...)
	texts := []string{sampleGreeting, assistantWelcome, assistantUnknown, answerFailover, answerBots, answerCalls, answerApps}
	for _, chat := range sampleChats() {
		for _, one := range append(chat.topics, chat) {
			texts, script = append(texts, one.name), append(script, one.script...)
		}
	}
	for _, m := range script {
		texts = append(append(texts, m.text), m.options...)
	}
	for _, text := range texts {
		if text != "" && !strings.ContainsFunc(sampleChinese.text(text), func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
			t.Errorf("chineseSamples lacks %q", text)
		}
	}
}
