package mailer

import (
	"cmp"
	"errors"
	"fmt"
	"html"
	"regexp"
	"strings"
	"unicode"
)

// Template is a mail with variables such as {{link}}. An empty subject or body selects the default. A body that
// contains an HTML tag is treated as HTML, and any other body as plain text.
type Template struct{ Subject, Body string }

// Values are the variables of a template.
type Values struct{ AppName, Username, Email, Link, Code string }

// Message is a mail that is ready to be sent.
type Message struct {
	To, Subject string
	Text, HTML  string // Text may be empty
}

var (
	variables = regexp.MustCompile(`\{\{\{\s*(\w+)\s*\}\}\}|\{\{\s*(\w+)\s*\}\}`)
	tags      = regexp.MustCompile(`(?i)</[a-z][a-z0-9]*\s*>|<(br|hr|p|img|a)[\s/>]`)
)

func (v *Values) byName() map[string]string {
	return map[string]string{"appname": v.AppName, "username": v.Username, "email": v.Email, "link": v.Link, "code": v.Code}
}

// expand replaces the variables in one pass, so that a value is never read as a template.
func expand(template string, value func(name string) string) string {
	return variables.ReplaceAllStringFunc(template, func(match string) string {
		return value(strings.TrimSpace(strings.Trim(match, "{}")))
	})
}

// CheckSubject returns an error if a template has an unknown or unclosed variable.
func CheckSubject(template string) error {
	known := new(Values).byName()
	rest := expand(template, func(name string) string {
		if _, ok := known[name]; !ok {
			return "{{" + name
		}
		return ""
	})
	if _, unknown, ok := strings.Cut(rest, "{{"); ok {
		return fmt.Errorf("has %.20q, but a template can have only {{appname}}, {{username}}, {{email}}, {{link}} and {{code}}", "{{"+unknown)
	}
	return nil
}

// CheckBody is [CheckSubject] for a body, which must also contain {{link}} or {{code}}.
func CheckBody(template string) error {
	usable := false
	expand(template, func(name string) string {
		usable = usable || name == "link" || name == "code"
		return ""
	})
	if !usable {
		return errors.New("must contain {{link}}, or {{code}} in a link to a page of your own")
	}
	return CheckSubject(template)
}

// Or returns the template with defaults for its empty parts.
func (t Template) Or(defaults Template) Template {
	return Template{cmp.Or(t.Subject, defaults.Subject), cmp.Or(t.Body, defaults.Body)}
}

// Render fills in the template, and returns a mail that is addressed to v.Email. In HTML, values are always escaped,
// even with the {{{name}}} syntax.
func (t Template) Render(v *Values) *Message {
	values := v.byName()
	plain := func(name string) string { return oneLine(values[name]) }
	escaped := func(name string) string { return html.EscapeString(plain(name)) }
	m := &Message{To: v.Email, Subject: oneLine(expand(t.Subject, plain))}
	if tags.MatchString(t.Body) {
		m.HTML = expand(t.Body, escaped)
		return m
	}
	m.Text = expand(t.Body, plain)
	m.HTML = expand(strings.ReplaceAll(html.EscapeString(t.Body), "\n", "<br>\n"), func(name string) string {
		if name == "link" {
			return `<a href="` + escaped(name) + `">` + escaped(name) + "</a>"
		}
		return escaped(name)
	})
	return m
}

func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == '\u2028' || r == '\u2029' {
			return ' '
		}
		return r
	}, text)
}

// The default templates omit the username. Otherwise anyone could sign up with a stranger's address, and use the
// username to send arbitrary text to that stranger.

// DefaultVerify returns the mail that asks to verify an address.
func DefaultVerify(chinese bool) Template {
	if chinese {
		return Template{
			"请验证你在 {{appname}} 的邮箱",
			"你好：\n\n请打开下面的链接，验证你在 {{appname}} 使用的邮箱地址：\n\n{{link}}\n\n链接 24 小时内有效。如果这不是你本人的操作，请忽略这封邮件。\n",
		}
	}
	return Template{
		"Verify your email address for {{appname}}",
		"Hello,\n\nOpen this link to verify your email address for {{appname}}:\n\n{{link}}\n\nThe link is valid for 24 hours. If you did not request it, ignore this mail.\n",
	}
}

// DefaultReset returns the mail with the link to a new password.
func DefaultReset(chinese bool) Template {
	if chinese {
		return Template{
			"重设你在 {{appname}} 的密码",
			"你好：\n\n请打开下面的链接，为你的 {{appname}} 账号设置新密码：\n\n{{link}}\n\n链接 24 小时内有效。如果这不是你本人的操作，请忽略这封邮件，你的密码不会改变。\n",
		}
	}
	return Template{
		"Reset your password for {{appname}}",
		"Hello,\n\nOpen this link to choose a new password for {{appname}}:\n\n{{link}}\n\nThe link is valid for 24 hours. If you did not request it, ignore this mail, and your password stays as it is.\n",
	}
}
