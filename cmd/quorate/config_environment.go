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

// applyEnvironment overrides each key whose environment variable is set. The error lists all invalid values.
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

// clearEnvironment zeroes each key whose environment variable is set, except the keys that identify the node and its
// cluster. A node that joins through seeds receives its configuration from another node, and calls clearEnvironment
// before storing that configuration. Otherwise secrets would be written to disk. The stored values would also take
// effect if the variables were later removed.
func clearEnvironment(cfg *node.Config) {
	original := *cfg
	for _, key := range configKeys(cfg) {
		if hasVariable(key.variable) {
			key.field.SetZero()
		}
	}
	cfg.Cluster, cfg.Node, cfg.Role, cfg.Bootstrap = original.Cluster, original.Node, original.Role, original.Bootstrap
}

// clearCredentials is like [clearEnvironment], but clears only the credentials of the S3 bucket. It returns the names
// of the variables for the cleared credentials. The bucket itself stays in the configuration. A node that starts
// without those variables therefore fails, instead of storing files on its own disk.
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

// validWithEnvironment reports whether cfg is valid once the environment variables are applied.
func validWithEnvironment(cfg node.Config) bool {
	return applyEnvironment(&cfg) == nil && cfg.Validate() == nil
}

// set parses text and stores the value in the key's field. The syntax is TOML, except that strings, durations and lists
// of strings need no quotes.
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
		if strings.ContainsAny(text, `"'`) || text == "[]" { // brackets alone do not imply TOML: they may enclose an IPv6 address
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
	if err != nil { // not wrapped, because err may quote a secret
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
	// The TOML library silently skips a non-table value for a map.
	if len(meta.Undecoded()) > 0 || k.field.Kind() == reflect.Map && meta.Type("Value") != "Hash" {
		return errors.New("a part of the value would be ignored")
	}
	k.field.Set(holder.Elem().Field(0))
	return nil
}
