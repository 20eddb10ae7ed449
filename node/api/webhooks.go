package api

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/internal/delivery/webhook"
	"github.com/quorate/quorate/node/internal/delivery/webhookdoc"
	"github.com/quorate/quorate/node/push/service"
)

// webhookSection documents one webhook: a URL on the app's own server to which the cluster sends requests.
type webhookSection struct {
	webhookdoc.Webhook

	Request, Reply *schema // Reply is nil if the response body is ignored
}

func (m *manual) addWebhooks(examples jsonObject) {
	for _, described := range append(webhook.Describe(), webhook.DescribePeople(), service.DescribeWebhook()) {
		w := &webhookSection{Webhook: described, Request: m.requestOf(&described)}
		w.Request.illustrate(examples[w.Request.Name])
		if described.Response.Type != nil {
			w.Reply = m.structSchema(described.Response)
		}
		m.Webhooks = append(m.Webhooks, w)
	}
}

// requestOf returns the schema of a webhook's requests, and adds it to the manual.
func (m *manual) requestOf(w *webhookdoc.Webhook) *schema {
	types := &enum{Description: "The type of a `" + w.Schema + "`.", Names: slices.Sorted(maps.Keys(w.Types))}
	for _, name := range types.Names {
		types.Values = append(types.Values, fmt.Sprintf("`%s`: %s.", name, w.Types[name]))
	}
	m.enums[w.Schema+"Type"] = types
	s := &schema{Name: w.Schema, Description: w.Description, required: []string{"type", "timestamp", "data"}, Fields: []field{
		{Name: "type", Description: "What it is about.", Values: types.Values, shape: ref("schemas", w.Schema+"Type")},
		{Name: "timestamp", Description: "When it happened.", shape: object{"type": "string", "format": "date-time"}},
		{Name: "data", Description: "The details.", Schema: m.structSchema(w.Data), shape: ref("schemas", w.Data.Schema)},
	}}
	m.Schemas[s.Name] = s
	return s
}

// structSchema returns the schema of a Go struct. It adds that schema, and the schemas of nested structs, to the
// manual.
func (m *manual) structSchema(o webhookdoc.Object) *schema {
	if s := m.Schemas[o.Schema]; s != nil {
		return s
	}
	s := &schema{Name: o.Schema, Description: o.Description}
	m.Schemas[s.Name] = s
	for _, member := range reflect.VisibleFields(o.Type) {
		if member.Anonymous {
			continue
		}
		name, options, _ := strings.Cut(member.Tag.Get("json"), ",")
		f := field{Name: name, Description: sentence(member.Tag.Get("help"), nil), shape: goShape(member.Type, member.Tag)}
		if inner := member.Tag.Get("schema"); inner != "" { // the field is a pointer to a struct, or a slice of structs
			f.Schema = m.structSchema(webhookdoc.Object{Schema: inner, Description: f.Description, Type: member.Type.Elem()})
		}
		if !strings.Contains(options, "omitempty") {
			s.required = append(s.required, name)
		}
		s.Fields = append(s.Fields, f)
	}
	return s
}

// goShape returns the JSON Schema of a struct field's type.
func goShape(t reflect.Type, tag reflect.StructTag) object {
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[json.RawMessage](), t == reflect.TypeFor[jsonObject]():
		return object{"type": "object", "additionalProperties": true}
	case t == reflect.TypeFor[[]byte]():
		return object{"type": "string", "contentEncoding": "base64"}
	case kind == reflect.Pointer:
		return goShape(t.Elem(), tag)
	case kind == reflect.Slice:
		return object{"type": "array", "items": goShape(t.Elem(), tag)}
	case kind == reflect.Map:
		return object{"type": "object", "additionalProperties": goShape(t.Elem(), tag)}
	case kind == reflect.Struct:
		return ref("schemas", tag.Get("schema"))
	case kind == reflect.String, strings.HasSuffix(tag.Get("json"), ",string"):
		return object{"type": "string"}
	case kind == reflect.Bool:
		return object{"type": "boolean"}
	case t.Bits() == 64:
		return object{"type": "integer", "format": "int64"}
	default:
		return object{"type": "integer"}
	}
}

// openAPI returns the OpenAPI operation object for the webhook's requests of the named type.
func (w *webhookSection) openAPI(name string) object {
	accepted := object{"description": "The request is accepted."}
	if w.Reply != nil {
		accepted = object{"description": w.Reply.Description, "content": object{"application/json": object{"schema": ref("schemas", w.Reply.Name)}}}
	}
	return object{
		"operationId": "on_" + strings.ReplaceAll(name, ".", "_"), "tags": []string{w.Title}, "summary": w.Types[name], "description": w.Description,
		"security":    []object{}, // webhook requests carry a signature instead
		"parameters":  []object{ref("parameters", "webhookId"), ref("parameters", "webhookTimestamp"), ref("parameters", "webhookSignature")},
		"requestBody": object{"required": true, "content": object{"application/json": object{"schema": ref("schemas", w.Request.Name)}}},
		"responses":   object{"2XX": accepted},
	}
}
