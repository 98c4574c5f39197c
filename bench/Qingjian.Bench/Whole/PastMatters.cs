using Qingjian.Cases.Collection.Ledger;
using static Qingjian.Bench.Whole.Copies;

namespace Qingjian.Bench.Whole;

/// <summary>The played matters, spread over ten years, all sources and all people. A twentieth of the cases is open, a hundredth of the rest.</summary>
internal sealed class PastMatters(Copies copies, int count)
{
    private const int Batch = 10_000;
    private const string Person = "'person' || (n.i % 300)";

    public async Task Grow(Seed seed)
    {
        await copies.Run("CREATE TEMP TABLE firm (no INTEGER PRIMARY KEY, id TEXT, division TEXT, name TEXT)");
        var firms = await copies.Run("INSERT INTO firm SELECT row_number() OVER (ORDER BY id) - 1, id, division, name FROM registry_enterprise");
        var name = await copies.Value($"SELECT e.name FROM matters_case c JOIN registry_enterprise e ON e.id = c.enterprise_id WHERE c.id = '{seed.OpenCase}'");

        // The demo has a year of complaints. The last one was sown to be copied.
        var complaint = await copies.Value("SELECT id FROM matters_complaint ORDER BY received_at DESC LIMIT 1");

        var arrived = copies.Earlier("arrived_at", false)!;
        (string, string)[] reported = [("state", "'Closed'"), ("step_due", "NULL"), ("feedback_at", arrived), ("closed_at", arrived), ("found", "n.i % 7 = 0")];

        await Case(seed.ClosedCase, Between(count, count / 20 + 1));
        await Case(seed.OpenCase, Between(count / 20, 1));
        foreach (var (series, old) in new[] { (Between(count, count / 100 + 1), true), (Between(count / 100, 1), false) })
        {
            await copies.Rows("matters_field_task", $"id = '{seed.Visit}'", series, old ? reported : []);
            await copies.Rows("matters_inspection", $"task_id = '{seed.Visit}'", series, old ? [("state", "'Sealed'")] : []);
            await copies.Rows(
                "matters_complaint",
                $"id = '{complaint}'",
                series,
                [("code", "one.code || n.i"), .. old ? [("state", "'Replied'"), ("due_at", "NULL")] : Array.Empty<(string, string)>()]
            );
            await Traces($"'{seed.Visit}', '{await Id("matters_inspection", $"task_id = '{seed.Visit}'")}', '{complaint}'", series, old);
        }

        // Real ids are random; a prime scatters these ids as well.
        Series Between(int oldest, int latest) =>
            new(
                Enumerable
                    .Range(0, (oldest - latest) / Batch + 1)
                    .Select(batch =>
                        $"{Down(oldest - batch * Batch, Math.Max(latest, oldest - (batch + 1) * Batch + 1))} "
                        + $"SELECT i, CAST(i AS BIGINT) * 7919 % 999983 AS tag, CAST(i AS BIGINT) * 3650 / {count} AS days, firm.id, firm.division, firm.name "
                        + $"FROM r CROSS JOIN firm WHERE firm.no = i * 31 % {firms} ORDER BY i DESC"
                    ),
                (column, text) =>
                    column switch
                    {
                        "id" or "clue_id" or "task_id" or "inspection_id" or "case_id" or "thread_id" => Tagged(column, "n.tag"),
                        "owner_id" or "object_id" or "account_id" or "paper_id" => Tagged(column, "n.tag"),
                        "enterprise_id" or "party_id" => "n.id",
                        "division" or "area_code" => "n.division",
                        "title" or "target" or "party" or "party_key" => $"replace(one.{column}, '{name}', n.name)",
                        "number" or "serial" or "receipt_key" or "visit_code" => $"one.{column} || '-' || n.i",
                        "person_id" or "lead_person_id" => Person,
                        "people" => $"CASE one.people WHEN '' THEN '' ELSE '|' || {Person} || '|' END",
                        "log_index" => "-1",
                        "from_day" or "until_day" => $"one.{column} - CASE one.{column} WHEN {FineStretch.Never} THEN 0 ELSE n.days END",
                        "from_month" or "until_month" => $"one.{column} - CASE one.{column} WHEN {FineStretch.Never} THEN 0 ELSE n.days * 12 / 365 END",
                        _ => copies.Earlier(column, text),
                    }
            );
    }

    private async Task Case(string id, Series series)
    {
        var (clue, publication) = (
            await copies.Value($"SELECT clue_id FROM matters_case WHERE id = '{id}'"),
            await Id("insight_publication", $"case_id = '{id}'")
        );
        await copies.Rows("matters_clue", $"id = '{clue}'", series);
        foreach (var table in new[] { "matters_case", "matters_case_tally" })
            await copies.Rows(table, $"id = '{id}'", series);
        foreach (var table in new[] { "matters_case_evidence", "matters_approval", "insight_publication" })
            await copies.Rows(table, $"case_id = '{id}'", series);
        foreach (var table in new[] { "matters_fine_stretch", "matters_fine_receipt" })
            await copies.Rows(table, $"account_id = '{id}'", series);
        await Traces($"'{await Id("matters_case_volume", $"case_id = '{id}'")}'", series, ended: false);
        await copies.Rows("matters_case_volume", $"case_id = '{id}'", series, ("obstacle", "CASE WHEN n.days < 180 THEN one.obstacle END"));
        await copies.Rows("insight_public_decision", $"id = '{publication}'", series);
        await copies.Rows("matters_deadline_instance", $"owner_id = '{id}'", series, ("working", "'[]'"));
        await copies.Rows(
            "platform_paper_number",
            $"paper_id IN (SELECT id FROM platform_paper WHERE owner_id = '{id}')",
            series,
            ("sequence", "one.sequence + n.i * 100")
        );
        await copies.Rows("platform_paper", $"owner_id = '{id}'", series, ("content", "''"));
        await Traces($"'{id}', '{clue}', '{publication}'", series, ended: false);
        await copies.Rows("platform_audit", $"object_id = '{id}'", series);
        await copies.Rows("platform_evidence", $"object_id = '{id}' AND type <> 'case.step'", series, ("content", "NULL"));
    }

    private async Task Traces(string ids, Series series, bool ended)
    {
        await copies.Rows("platform_step", $"object_id IN ({ids})", series);
        await copies.Rows("platform_turn", $"object_id IN ({ids}) {(ended ? "AND ordinal = 0" : "")}", series);
    }

    private Task<string> Id(string table, string where) => copies.Value($"SELECT id FROM {table} WHERE {where}");
}
