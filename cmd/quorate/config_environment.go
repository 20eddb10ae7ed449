package main

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/BurntSushi/toml"

	"github.com/quorate/quorate/node"
)

// configKey is a field of a configuration, and the environment variable that sets it.
type configKey struct {
	variable string
	field    reflect.Value
}

func configKeys(cfg *node.Config) []configKey { return sectionKeys("", reflect.ValueOf(cfg).Elem()) }

func sectionKeys(prefix string, section reflect.Value) (all []configKey) {
	for f, field := range section.Fields() {
		switch name, _, _ := strings.Cut(f.Tag.Get("toml"), ","); {
		case name == "-" || !f.IsExported():
		case field.Kind() == reflect.Struct:
			all = append(all, sectionKeys(prefix+name+".", field)...)
		default:
			all = append(all, configKey{variableOf(prefix + name), field})
		}
	}
	return all
}

// applyEnvironment replaces the keys that have a variable, and reports all wrong values.
func applyEnvironment(cfg *node.Config) error {
	var errs []error
	for _, key := range configKeys(cfg) {
		value, err := readVariable(key.variable, key.field.Kind())
		if value != "" {
			err = key.set(value)
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// clearEnvironment zeroes the settings that have a variable, before a configuration from another
// node is stored. They would otherwise outlive their variables, and secrets would be on the disk.
func clearEnvironment(cfg *node.Config) {
	was := *cfg
	for _, key := range configKeys(cfg) {
		if hasVariable(key.variable) {
			key.field.SetZero()
		}
	}
	cfg.Cluster, cfg.Node, cfg.Role, cfg.Bootstrap = was.Cluster, was.Node, was.Role, was.Bootstrap
}

// clearCredentials is [clearEnvironment] for the bucket's credentials alone, and returns their variables.
// The bucket stays, so a start without the variables fails instead of storing files on the node's disk.
func clearCredentials(cfg *node.Config) (variables []string) {
	drop := func(key string, value *string) {
		if name := variableOf(key); *value != "" && hasVariable(name) {
			*value, variables = "", append(variables, name)
		}
	}
	drop("files.access_key", &cfg.Files.AccessKey)
	drop("files.secret_key", &cfg.Files.SecretKey)
	return variables
}

// validWithEnvironment reports whether variables supply what a configuration lacks.
func validWithEnvironment(cfg node.Config) bool {
	return applyEnvironment(&cfg) == nil && cfg.Validate() == nil
}

// set parses a value. It is TOML, except that strings, durations and lists of strings need no quotes.
func (k configKey) set(text string) (err error) {
	expected := "a number"
	switch field := k.field.Addr().Interface().(type) {
	case *bool:
		expected = "true or false"
		*field, err = strconv.ParseBool(text)
	case *time.Duration:
		expected = "a duration such as 30m"
		*field, err = time.ParseDuration(text)
	case *[]string:
		expected = "values separated by commas"
		if strings.ContainsAny(text, `"'`) || text == "[]" { // a bracket alone may begin an IPv6 address
			err = k.setTOML(text)
		} else {
			*field = trimmed(strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == '\n' || r == '\r' }))
		}
	default:
		switch k.field.Kind() {
		case reflect.String:
			k.field.SetString(text)
			return nil
		case reflect.Map:
			expected = `a TOML table such as {name = "value"}`
		case reflect.Slice:
			expected = `a TOML array such as [{id = "value"}], with the keys in docs/reference/configuration.md`
		default:
		}
		err = k.setTOML(text)
	}
	if err != nil { // it may quote a secret
		return fmt.Errorf("%s: expected %s", k.variable, expected)
	}
	return nil
}

func (k configKey) setTOML(text string) error {
	holder := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "Value", Type: k.field.Type()}}))
	meta, err := toml.Decode("Value = "+text, holder.Interface())
	if err != nil {
		return err
	}
	// The library skips a value for a map that is no table.
	if len(meta.Undecoded()) > 0 || k.field.Kind() == reflect.Map && meta.Type("Value") != "Hash" {
		return errors.New("a part of the value would be ignored")
	}
	k.field.Set(holder.Elem().Field(0))
	return nil
}
