# How ./test runs a suite, counts it and ends. Counts and logs lie in .run/tests. Tested by suites.test.mjs.

# suite NAME COMMAND...: one pass or fail for the command itself, unless it prints counts. May run in a lane of its own.
suite() {
  local name=$1 log=.run/tests/$1.log begin=$SECONDS TIMEFORMAT='%0U + %0S' code p=0 f=0
  shift
  { time { ("$@") >"$log" 2>&1; }; } 2>".run/tests/$name.time"
  code=$?
  # dotnet test: "Passed!  - Failed: 0, Passed: 12, …"; our own walks: "12 passed, 0 failed"; then Vitest and node --test.
  while read -r a b; do p=$((p + a)); f=$((f + b)); done < <(
    sed -nE 's/^(Passed|Failed)! +- Failed: +([0-9]+), Passed: +([0-9]+).*/\3 \2/p; s/^([0-9]+) passed, ([0-9]+) failed$/\1 \2/p
      s/^ +Tests +([0-9]+) passed.*/\1 0/p; s/^ +Tests +([0-9]+) failed \| ([0-9]+) passed.*/\2 \1/p; s/^# pass ([0-9]+)$/\1 0/p; s/^# fail ([0-9]+)$/0 \1/p' "$log")
  # dotnet test ends with 0 also when its filter finds nothing, and when it is terminated before its summary.
  ! grep -q '^No test matches' "$log" || code=1
  ! grep -q '^Test run for ' "$log" || grep -qE '^(Passed|Failed|Skipped)!' "$log" || code=1
  if [ $((p + f)) -eq 0 ] && [ $code -eq 0 ] && ! grep -q '^Skipped!' "$log"; then p=1; fi
  if [ $code -ne 0 ] && [ "$f" -eq 0 ]; then f=1; fi
  echo "$p $f" >".run/tests/$name.count"
  # Lanes share the cores, so only processor time says what a suite costs. Compiler and database servers are not its children, and not counted.
  printf '  %-28s %4ds, %4ds of processor   %5d passed, %d failed\n' "$name" $((SECONDS - begin)) $(($(tail -n 1 ".run/tests/$name.time"))) "$p" "$f"
  if [ "$f" -gt 0 ]; then grep -vE '^\s+at |^(info|warn|dbug):|^ +(✓|-) +[0-9]+ ' "$log" | tail -60; fi
}

# tests NAME PROJECT [OPTION...]: the .NET tests of a project.
tests() {
  local name=$1 results=.run/tests/$1.trx run=(dotnet test "tests/$2" -c Release --no-build --nologo) again
  # Each collection has to look through the models and queries of all hosts, so fewer collections save more than the memory costs.
  [ "$2" != Qingjian.Tests ] || run=(env DOTNET_GCgen0size=0x20000000 "${run[@]}")
  shift 2
  suite "$name" "${run[@]}" --results-directory .run/tests --logger "trx;LogFileName=$name.trx" "$@"
  [ -f "$results" ] || return
  node scripts/results.mjs skipped "$results" >>".run/tests/$name.log"
  again=$(node scripts/results.mjs again ".run/tests/$name.log" "$results")
  [ -z "$again" ] || second_try "$name" "$again" "${run[@]}" --filter "FullyQualifiedName=${again// /|FullyQualifiedName=}"
}

# walks NAME WORD...: the browser tests whose file or title has one of the words.
walks() {
  local name=$1 again
  shift
  QINGJIAN_PART=$name suite "$name" scripts/browser-test.sh "$@"
  again=$(node scripts/results.mjs again ".run/tests/$name.log")
  [ -z "$again" ] || second_try "$name" "$again" scripts/browser-test.sh $again
}

# second_try SUITE NAMES COMMAND...: the failures of a suite, which all stand in tests/may-pass-alone.txt, count as passed if the command passes them.
second_try() {
  local name=$1 again=$2 p f passed failed
  shift 2
  suite "$name-alone" "$@"
  read -r p f <".run/tests/$name.count"
  read -r passed failed <".run/tests/$name-alone.count"
  rm ".run/tests/$name-alone.count"
  [ "$failed" -eq 0 ] && [ "$passed" -ge "$f" ] || return
  echo "$((p + f)) 0" >".run/tests/$name.count"
  echo "PASSED ONLY ALONE, as tests/may-pass-alone.txt allows: $again" >>".run/tests/$name.log"
}

failures() { cat .run/tests/*.count 2>/dev/null | awk '{ failed += $2 } END { print failed + 0 }'; }

parts() { node scripts/parts.mjs "$@"; }

# part part|long NAME: runs a part of scripts/part-table.mjs, as CI does or at full size. A pass at full size is recorded.
part() {
  local before=$(failures) begin=$SECONDS state=$(parts state)
  step "Part $2"
  eval "$(parts command "$1" "$2")"
  [ "$1" != long ] || parts record "$2" "$state" $((SECONDS - begin)) $(($(failures) - before)) "$(grep -cs ^SKIPPED ".run/tests/$2.log")"
}

# ci_parts SECONDS: the parts that CI always runs, and then each further one that is expected to end within that time from the start.
ci_parts() {
  local name usual always begin=$SECONDS expected=0 left=()
  while read -r name usual always <&3; do
    # The usual times are stretched by what this machine has needed for the parts so far.
    if [ -z "$always" ] && [ $((SECONDS - started + usual * (SECONDS - begin + 1) / (expected + 1))) -gt "$1" ]; then
      left+=("$name")
      continue
    fi
    part part "$name"
    expected=$((expected + usual))
  done 3< <(parts for-ci)
  {
    [ ${#left[@]} -eq 0 ] || echo "NOT RUN for lack of time: ./test --part ${left[*]}"
    echo "NOT RUN by CI: the full sizes, and ./test --long $(parts long-only)"
  } >.run/tests/not-run.log
}

# What was left out, what failed, and the last line; the exit code says whether anything failed.
conclude() {
  local passed=0 failed=0
  while read -r a b; do passed=$((passed + a)); failed=$((failed + b)); done < <(cat .run/tests/*.count)
  echo
  sed -snE 's/^(SKIPPED|NOT CHECKED|PASSED ONLY ALONE)/  &/p' .run/tests/*.log 2>/dev/null
  for count in $(grep -L ' 0$' .run/tests/*.count); do
    echo "  failed in $(basename "$count" .count):"
    grep -sE -A2 '^(FAIL|  Failed) ' "${count%.count}.log" | grep -vE '^--' | cut -c1-300 | head -30
  done
  echo "  all suites: $((SECONDS - started)) s; logs in .run/tests"
  sed -snE 's/^(LEFT|NOT RUN) /  &/p' .run/tests/*.log 2>/dev/null
  echo "$passed passed, $failed failed"
  [ "$failed" -eq 0 ]
}
