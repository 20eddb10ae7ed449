package main

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/golden"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/node/door"
)

// The tests in this file generate the marked sections of three reference pages. They fail when a
// page is stale or an entry has no explanation. With -rewrite they update the pages.
const (
	commandsPage      = "../../docs/reference/commands.md"
	settingsPage      = "../../docs/reference/settings.md"
	configurationPage = "../../docs/reference/configuration.md"
)

func TestReferenceOfCommands(t *testing.T) {
	parser, err := kong.New(&asking{}, kong.NoDefaultHelp())
	if err != nil {
		t.Fatal(err)
	}
	shared := parser.Model.Flags
	golden.Section(t, commandsPage, "connection", valueTable(t, "connection", nil, shared))

	var index, body strings.Builder
	index.WriteString(tableHead("Command", "Purpose"))
	for _, n := range commands(model(t))[1:] {
		if n.Hidden {
			continue
		}
		path, level := usualPath(n), "####"
		help := explanation(t, path, n.Help)
		if n.Parent.Parent == nil {
			level = "###"
			index.WriteString(tableRow(fmt.Sprintf("[`%s`](#%s)", n.Name, strings.ReplaceAll(path, " ", "-")), help))
		}
		fmt.Fprintf(&body, "\n%s %s\n\n%s\n", level, path, help)
		if old := oldPath(n); old != "" {
			fmt.Fprintf(&body, "Old name: `%s`.\n", old)
		}
		if len(n.Children) == 0 {
			body.WriteString(commandDetails(t, n, shared))
		}
	}
	golden.Section(t, commandsPage, "commands", index.String()+body.String())
}

// commandDetails returns a command's usage line, long help, arguments and flags. The shared flags
// are only referred to.
func commandDetails(t *testing.T, n *kong.Node, shared []*kong.Flag) string {
	t.Helper()
	usage := "quorate " + n.Summary()
	usage = strings.Replace(usage, n.FullPath(), usualPath(n), 1)
	text := "\n```\n" + usage + "\n```\n" + paragraphs(n.Detail)

	own, lacks := slices.Clone(n.Flags), []string(nil)
	for _, s := range shared {
		i := slices.IndexFunc(own, func(f *kong.Flag) bool { return f.Name == s.Name && f.Help == s.Help && slices.Equal(f.Envs, s.Envs) })
		if i < 0 {
			lacks = append(lacks, "`--"+s.Name+"`")
			continue
		}
		own = slices.Delete(own, i, i+1)
	}
	if len(own)+len(n.Positional) > 0 {
		text += "\n" + valueTable(t, usualPath(n), n.Positional, own)
	}
	switch len(lacks) {
	case len(shared):
	case 0:
		text += "\nTakes the [connection flags](#connection-flags).\n"
	default:
		text += "\nTakes the [connection flags](#connection-flags) except " + strings.Join(lacks, ", ") + ".\n"
	}
	return text
}

func valueTable(t *testing.T, command string, args []*kong.Positional, flags []*kong.Flag) string {
	t.Helper()
	text := tableHead("Argument or flag", "Default", "Meaning")
	row := func(name string, v *kong.Value) {
		help := explanation(t, command+" "+name, v.Help)
		if values := slices.DeleteFunc(v.EnumSlice(), func(s string) bool { return s == "" }); len(values) > 0 &&
			slices.ContainsFunc(values, func(s string) bool { return !strings.Contains(v.Help, s) }) {
			help += " One of `" + strings.Join(values, "`, `") + "`."
		}
		for _, variable := range v.Tag.Envs {
			help += " Environment: `" + variable + "`."
		}
		for _, old := range v.Tag.Aliases {
			help += " Old name: `--" + old + "`."
		}
		usual := codeSpan(v.Default)
		if v.Required {
			usual = "required"
		}
		text += tableRow(codeSpan(name), usual, help)
	}
	for _, arg := range args {
		row(arg.Summary(), arg)
	}
	for _, f := range flags {
		name := "--" + f.Name
		if !f.IsBool() {
			name += " " + cmp.Or(f.PlaceHolder, placeholder(f.Target.Type()))
		}
		row(name, f.Value)
	}
	return text
}

func placeholder(t reflect.Type) string {
	switch {
	case t == reflect.TypeFor[time.Duration]():
		return "DURATION"
	case t.Kind() == reflect.Slice:
		return placeholder(t.Elem()) + ",…"
	case t.Kind() == reflect.String:
		return "VALUE"
	default:
		return "N"
	}
}

func TestReferenceOfSettings(t *testing.T) {
	var app strings.Builder
	group := ""
	for _, s := range door.SettingsList() {
		if prefix, _, _ := strings.Cut(s.Name, "."); prefix != group {
			group = prefix
			app.WriteString("\n### " + group + "\n\n" + tableHead("Setting", "Values", "Default", "Meaning"))
		}
		if s.Values == "" || s.Default == "" {
			t.Errorf("setting %s lacks its values or its default", s.Name)
		}
		app.WriteString(tableRow(codeSpan(s.Name), markdown(s.Values), codeSpan(s.Default), explanation(t, s.Name, s.Help)))
	}
	golden.Section(t, settingsPage, "app", app.String())

	text := tableHead("Setting", "Values", "Default", "Meaning")
	_, all := cluster.PolicyOf(new(cluster.Table))
	for _, s := range all {
		values := "a whole number"
		switch {
		case s.Name == cluster.SettingReplicas:
			values = "3, 5"
		case s.Name == cluster.SettingEdgesDomains:
			values = "DNS names, with commas"
		case cluster.CheckPolicy(s.Name, "off") == nil:
			values = "on, off"
		case cluster.CheckPolicy(s.Name, "1h") == nil:
			values = "a duration"
		}
		text += tableRow(codeSpan(s.Name), values, codeSpan(s.Value), explanation(t, s.Name, s.Help))
	}
	golden.Section(t, settingsPage, "cluster", text)
}

func TestReferenceOfConfiguration(t *testing.T) {
	head := tableHead("Key", "Type", "Default", "Meaning")
	general := head
	for f := range reflect.TypeFor[node.Config]().Fields() {
		switch key := tomlKey(f); {
		case key == "-":
		case f.Type.Kind() == reflect.Struct:
			golden.Section(t, configurationPage, key, head+keyRows(t, "", f))
		default:
			general += keyRows(t, "", f)
		}
	}
	golden.Section(t, configurationPage, "general", general)
}

func tomlKey(f reflect.StructField) string {
	key, _, _ := strings.Cut(f.Tag.Get("toml"), ",")
	return key
}

// keyRows returns the rows of a field and of all fields within it.
func keyRows(t *testing.T, prefix string, f reflect.StructField) (rows string) {
	t.Helper()
	key, inner := prefix+tomlKey(f), f.Type
	if inner.Kind() != reflect.Struct {
		usual := f.Tag.Get("default")
		if usual == "" {
			t.Errorf("key %s has no default tag: give a value, none or required", key)
		}
		rows = tableRow(codeSpan(key), tomlType(f.Type), usual, explanation(t, key, f.Tag.Get("help")))
	}
	if inner.Kind() == reflect.Slice {
		inner = inner.Elem()
	}
	if inner.Kind() == reflect.Struct {
		for field := range inner.Fields() {
			rows += keyRows(t, key+".", field)
		}
	}
	return rows
}

func tomlType(t reflect.Type) string {
	if t == reflect.TypeFor[time.Duration]() {
		return "duration string"
	}
	switch t.Kind() {
	case reflect.Slice:
		return "array of " + tomlType(t.Elem()) + "s"
	case reflect.Map:
		return "table of " + tomlType(t.Elem()) + "s"
	case reflect.Struct:
		return "table"
	case reflect.Bool:
		return "boolean"
	case reflect.Int, reflect.Int64:
		return "integer"
	default:
		return t.Kind().String()
	}
}

// explanation returns a help text as Markdown, and fails the test unless it ends like a sentence.
func explanation(t *testing.T, of, help string) string {
	t.Helper()
	if !strings.HasSuffix(help, ".") && !strings.HasSuffix(help, "…") {
		t.Errorf("%s needs an explanation that ends with a full stop, and has %q", of, help)
	}
	return markdown(help)
}

// literal matches what is shown as code: quoted commands, URLs, flags, templates, environment
// variables, paths, and names with a dot or an underscore.
var literal = regexp.MustCompile(`"quorate [^"]*"|\w+://(?:[^\s,]*[^\s,.)])?|--[a-z][-a-z0-9]*|\$?\{\S*\}|` +
	`[\w/@-]*\w[._][a-zA-Z*](?:[\w./*-]*[\w*])?|\b_\w+`)

var markup = strings.NewReplacer("*", `\*`, "<", `\<`, "$", `\$`)

// markdown turns a line of plain text into Markdown.
func markdown(text string) string {
	var b strings.Builder
	at := 0
	for _, m := range literal.FindAllStringIndex(text, -1) {
		b.WriteString(markup.Replace(text[at:m[0]]) + codeSpan(strings.Trim(text[m[0]:m[1]], `"`)))
		at = m[1]
	}
	return b.String() + markup.Replace(text[at:])
}

// paragraphs turns a long help text into Markdown. Indented lines and examples become code blocks.
func paragraphs(detail string) string {
	var b strings.Builder
	inBlock := false
	for line := range strings.SplitSeq(strings.ReplaceAll(detail, "Example: ", "Example:\n  ")+"\n", "\n") {
		isCode := strings.HasPrefix(line, " ")
		switch {
		case isCode && !inBlock:
			b.WriteString("\n```\n")
		case !isCode && inBlock:
			b.WriteString("```\n")
		}
		if inBlock = isCode; isCode {
			b.WriteString(strings.TrimSpace(line) + "\n")
		} else if line != "" {
			b.WriteString("\n" + markdown(line) + "\n")
		}
	}
	return b.String()
}

func codeSpan(text string) string {
	if text == "" {
		return ""
	}
	return "`" + text + "`"
}

func tableHead(titles ...string) string {
	return tableRow(titles...) + strings.Repeat("|---", len(titles)) + "|\n"
}

func tableRow(cells ...string) string {
	row := "|"
	for _, cell := range cells {
		row += " " + strings.ReplaceAll(cell, "|", `\|`) + " |"
	}
	return row + "\n"
}
