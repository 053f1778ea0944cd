// Command ledgerclients is the client side of the ledger's campaigns. It is in Go because Porcupine is.
//
//	history NUMBER SOCKET...           prints an empty line when faults may start; checks the history at end of input
//	                                   (backup.go describes the input lines)
//	kept SOCKET                        checks the acknowledged writes of all histories again
//	load DIALECT URL CLIENTS SECONDS   writes as fast as it can
package main

import (
	"encoding/json"
	"log"
	"os"
	"strconv"
	"time"
)

func main() {
	log.SetFlags(0)
	var report any
	switch words := os.Args[1:]; {
	case len(words) > 2 && words[0] == "history":
		report = history(must(strconv.Atoi(words[1])), words[2:])
	case len(words) == 2 && words[0] == "kept":
		report = checkKept(dial(words[1]), "kept/")
	case len(words) == 5 && words[0] == "load":
		report = load(words[1], words[2], must(strconv.Atoi(words[3])), must(time.ParseDuration(words[4]+"s")))
	default:
		log.Fatal("usage: see main.go")
	}
	os.Stdout.Write(must(json.Marshal(report)))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
