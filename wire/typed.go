package wire

import (
	"bytes"
	"encoding/json"
	"unicode/utf8"
)

// The message types that are defined by the SDKs of LeanMessage, LeanCloud's chat service.
const (
	TypeText     = -1
	TypeImage    = -2
	TypeAudio    = -3
	TypeVideo    = -4
	TypeLocation = -5
	TypeFile     = -6
)

// Typed is a message body in the format of the LeanMessage SDKs: a JSON object with a type field.
type Typed struct {
	Type int64  `json:"_lctype"`
	Text string `json:"_lctext,omitempty"` // the text of a text message, or the caption of a picture
	File struct {
		URL  string `json:"url,omitempty"`
		Name string `json:"name,omitempty"`
		Meta struct {
			Name string `json:"name,omitempty"`
		} `json:"metaData,omitzero"`
	} `json:"_lcfile,omitzero"`
	Location struct {
		Latitude  float64 `json:"latitude"`
		Longitude float64 `json:"longitude"`
	} `json:"_lcloc,omitzero"`
}

// MayBeTyped is a cheap check of whether body may be a [Typed] message.
func MayBeTyped(body []byte) bool {
	return bytes.HasPrefix(body, []byte("{")) && bytes.Contains(body, []byte(`"_lctype"`))
}

// ParseTyped parses a [Typed] body. It returns false if body has another format.
func ParseTyped(body []byte) (Typed, bool) {
	var t Typed
	var head struct {
		Type *int64 `json:"_lctype"`
	}
	if !bytes.HasPrefix(body, []byte("{")) || json.Unmarshal(body, &head) != nil || head.Type == nil {
		return t, false
	}
	_ = json.Unmarshal(body, &t) // ignore errors: an app may use the other fields with any type
	t.Type = *head.Type
	return t, true
}

// TypedText wraps text as a text message for the LeanMessage SDKs. A JSON object is returned unchanged, because its
// sender has already formatted it for the clients.
func TypedText(text []byte) []byte {
	if bytes.HasPrefix(text, []byte("{")) && json.Valid(text) {
		return text
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(struct { // cannot fail for an int and a string
		Type int    `json:"_lctype"`
		Text string `json:"_lctext"`
	}{TypeText, string(text)})
	return bytes.TrimRight(b.Bytes(), "\n")
}

// TextOf returns the text of a text message, which is either plain or a [Typed] body of TypeText. In both cases the
// content type must be empty or text/plain. It returns false for other messages.
func TextOf(contentType string, body []byte) (string, bool) {
	if !IsPlain(contentType) || !utf8.Valid(body) {
		return "", false
	}
	if t, ok := ParseTyped(body); ok {
		return t.Text, t.Type == TypeText
	}
	return string(body), true
}

// ForPrograms splits a message's body into the fields that JSON APIs expose. Its results are:
//
//   - text: the body, if it is UTF-8;
//   - typed: the body again, if it is also a [Typed] message with a plain content type (see [IsPlain]);
//   - binary: the body, if it is not UTF-8.
func ForPrograms(contentType string, body []byte) (text string, typed json.RawMessage, binary []byte) {
	if !utf8.Valid(body) {
		return "", nil, body
	}
	if _, ok := ParseTyped(body); ok && IsPlain(contentType) {
		typed = body
	}
	return string(body), typed, nil
}

// ReadableText returns the text that a message's readers see. For a [Typed] body with a plain content type, the result
// is the Text field. For any other UTF-8 body, the result is the body itself. The result is empty for an attachment
// without text, and for a binary body.
func ReadableText(contentType string, body []byte) string {
	text, typed, _ := ForPrograms(contentType, body)
	if t, ok := ParseTyped(typed); ok {
		return t.Text
	}
	return text
}

// IsPlain reports whether a content type is empty or text/plain.
func IsPlain(contentType string) bool {
	kind, _, _ := bytes.Cut([]byte(contentType), []byte(";"))
	return len(kind) == 0 || string(kind) == "text/plain"
}
