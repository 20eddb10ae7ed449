package appsettings

import (
	"errors"
)

// WordSettings say which versions of its word lists an app has in force; empty: it has none.
type WordSettings struct{ Replace, Refuse, Report string }

// SettingWords begins the names of the settings with them, which end with the action.
const SettingWords = "moderation."

const noWords = "none"

func (s *Settings) words() []setting {
	return []setting{
		wordList("refuse", &s.Words.Refuse, "The version of the word list whose words cause a message to be refused."),
		wordList("replace", &s.Words.Replace, "The version of the word list whose words are replaced with *** in messages."),
		wordList("report", &s.Words.Report, "The version of the word list whose words cause a message to be reported."),
	}
}

func wordList(action string, at *string, help string) setting {
	return setting{Setting{SettingWords + action, noWords, `none, or the value that "quorate app words set" stores`, help}, func(text string) error {
		if *at = text; text == noWords {
			*at = ""
		}
		return nil
	}}
}

// errWords is why nobody else sets such a setting: it names what is stored.
var errWords = errors.New(`only "quorate app words set" can change it`)
