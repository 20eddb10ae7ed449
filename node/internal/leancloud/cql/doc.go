// Package cql translates LeanCloud's Cloud Query Language, a subset of SQL, into the parameters of
// the REST API's queries and saves.
//
//	select name, include team from Player where score > ? order by -score limit 10
//
// It runs nothing. The caller sends a [Statement] through the handlers of those queries, so CQL has
// no permissions, indexes or budgets of its own.
//
// What always holds:
//
//   - A placeholder is a value. Whatever it contains, it adds no operator, subquery or operation.
//   - Time, memory and the size of the result are proportional to the statement and its values.
package cql
