// Checks the client history of a Synod run for linearizability, using Porcupine.
//
//	npm run synod -- export mine.synod --format history --out mine.history.jsonl
//	go mod init checker && go get github.com/anishathalye/porcupine
//	go run synod-porcupine.go mine.history.jsonl
//
// Exits with code 1 if no order of the operations explains the results that the clients saw.
package main

import (
	"encoding/json"
	"fmt"
	"math"
	"os"

	"github.com/anishathalye/porcupine"
)

// A line of the history file. Missing fields have their zero value, and a null value is nil.
type line struct {
	Process int     `json:"process"`
	Type    string  `json:"type"`
	F       string  `json:"f"`
	Key     string  `json:"key"`
	Value   *string `json:"value"`
	Expect  int     `json:"expect"`
	Version int     `json:"version"`
	Ok      bool    `json:"ok"`
	Mode    string  `json:"mode"`
}

// The state of one key. The version counts changes, including deletions, and is never reused.
type item struct {
	present bool
	value   string
	version int
}

// Returns the version that clients see, which is 0 if the key is absent.
func (i item) shown() int {
	if !i.present {
		return 0
	}
	return i.version
}

// Returns whether the operation's result is valid in the given state, and the next state.
func step(state, input, output interface{}) (bool, interface{}) {
	before, asked, told := state.(item), input.(line), output.(line)
	after := before
	right := true
	switch asked.F {
	case "get":
		right = told.Version == before.shown() && (told.Value != nil) == before.present && (told.Value == nil || *told.Value == before.value)
	case "put":
		after = item{true, *asked.Value, before.version + 1}
		right = told.Version == after.version
	case "delete":
		if before.present {
			after = item{version: before.version + 1}
		}
		right = told.Ok == before.present
	case "cas":
		fits := asked.Expect == before.shown()
		if fits {
			after = item{true, *asked.Value, before.version + 1}
		}
		right = told.Ok == fits && told.Version == after.shown()
	}
	return right || told.Type == "info", after // an operation without a reply may have had any result
}

// Partitions the history by key, because keys are independent.
func byKey(history []porcupine.Operation) [][]porcupine.Operation {
	keys := map[string][]porcupine.Operation{}
	for _, o := range history {
		key := o.Input.(line).Key
		keys[key] = append(keys[key], o)
	}
	parts := [][]porcupine.Operation{}
	for _, part := range keys {
		parts = append(parts, part)
	}
	return parts
}

var model = porcupine.Model{Partition: byKey, Init: func() interface{} { return item{} }, Step: step}

// Reads the history, using line numbers as timestamps. An operation without a reply may take effect at any time after its invocation.
func read(file *os.File) ([]porcupine.Operation, error) {
	history := []porcupine.Operation{}
	asked := map[int]porcupine.Operation{}
	lines := json.NewDecoder(file)
	for at := int64(0); lines.More(); at++ {
		var l line
		if err := lines.Decode(&l); err != nil {
			return nil, err
		}
		if l.Type == "invoke" {
			asked[l.Process] = porcupine.Operation{ClientId: l.Process, Input: l, Call: at}
			continue
		}
		o := asked[l.Process]
		o.Output, o.Return = l, at
		if l.Type == "info" {
			o.Return = math.MaxInt64
		}
		if l.Mode != "stale" { // stale reads need not be linearizable
			history = append(history, o)
		}
	}
	return history, nil
}

func main() {
	file, err := os.Open(os.Args[len(os.Args)-1])
	if err != nil {
		panic(err)
	}
	history, err := read(file)
	if err != nil {
		panic(err)
	}
	if !porcupine.CheckOperations(model, history) {
		fmt.Println("not linearizable")
		os.Exit(1)
	}
	fmt.Println("linearizable:", len(history), "operations")
}
