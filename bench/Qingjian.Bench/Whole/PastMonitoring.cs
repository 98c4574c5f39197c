using Qingjian.Vocabulary;
using static Qingjian.Bench.Whole.Copies;

namespace Qingjian.Bench.Whole;

/// <summary>What the program produced from the demo city's last week, repeated for every copy of the city and every earlier week. Older rows have been dealt
/// with.</summary>
internal sealed class PastMonitoring(Copies copies, DateOnly today, int weeks)
{
    private readonly Series cities = Growth.Cities(Place.Cities);

    private readonly Series before = new(Enumerable.Range(1, weeks).Reverse().Select(week => $"SELECT {week} AS i, {week * 7} AS days"), (column, text) =>
        column switch
        {
            "id" or "order_id" or "object_id" => Tagged(column, "n.i", 6),
            "number" => "one.number || '-' || n.days || '天'",
            _ => copies.Earlier(column, text),
        }
    );

    public async Task Grow()
    {
        var days = $"day >= '{today.AddDays(-7):O}' AND day < '{today:O}'";
        foreach (var table in new[] { "day_amount", "day_mean", "day_transmission", "balance_day", "ledger_day" })
            await Both($"monitoring_{table}", $"{days} AND superseded_at IS NULL");
        await Both("monitoring_trend_reminder", days, ("seen_at", "0"));
        await Both("monitoring_verdict_record", $"{Within("start_at")} AND outcome = 'Exceeded' AND superseded_at IS NULL");
        await Both("monitoring_check_finding", Within("to_at"), ("gone_at", "0"));
        await Both("monitoring_mark", "TRUE", ("state", "'Standing'"), ("looked_at", "one.made_at"));
        await copies.Rows("monitoring_duty_alarm", "TRUE", before, ("source_id", "one.source_id || n.i"), ("acknowledged_at", "0"), ("told_at", "0"));
        await Both("monitoring_supervision_order", days, ("state", "'Closed'"), ("ongoing", "FALSE"), ("closed_at", copies.Earlier("issued_at", false)!));
        var orders = $"SELECT id FROM monitoring_supervision_order WHERE {days}";
        await Both("monitoring_order_delivery", $"order_id IN ({orders})");
        var handled = $"(object_id IN ({orders}) OR object_type = 'mark')";
        await Both("platform_step", handled);
        await copies.Rows("platform_turn", handled, cities);
        await copies.Rows("platform_turn", $"{handled} AND ordinal = 0", before);
        await Verdicts();
    }

    private async Task Verdicts()
    {
        await copies.Rows("monitoring_judged_outlet", "TRUE", cities, ("no", "one.no + n.i * 1000"));
        await copies.Rows("monitoring_judged", "TRUE", cities, ("outlet", "one.outlet + n.i * 1000"));
        var day = today.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber;
        await copies.DropIndexes("monitoring_judged", keys: true);
        foreach (var (period, perDay) in new[] { (2, 1), (1, 24) })
        {
            var (from, until) = ((day - 7) * perDay, day * perDay);
            await copies.Run($"DELETE FROM monitoring_judged WHERE period = {period} AND slot < {from}");
            await copies.Rows(
                "monitoring_judged",
                $"period = {period} AND slot >= {from} AND slot < {until} ORDER BY slot, outlet",
                before,
                ("slot", $"one.slot - n.days * {perDay}")
            );
        }
    }

    // The day before the week would stand twice.
    private async Task Both(string table, string week, params (string Column, string Sql)[] old)
    {
        await copies.Rows(table, week, cities);
        if (week.StartsWith("day", StringComparison.Ordinal))
            await copies.Run($"DELETE FROM {table} WHERE day < '{today.AddDays(-7):O}'");
        else if (week.StartsWith("start_at", StringComparison.Ordinal))
            await copies.Run($"DELETE FROM {table} WHERE start_at < {Start(-7)}");
        await copies.DropIndexes(table, keys: table.StartsWith("monitoring_day_", StringComparison.Ordinal));
        await copies.Rows(table, week, before, old);
        await copies.MakeIndexes();
    }

    private string Within(string instant) => $"{instant} >= {Start(-7)} AND {instant} < {Start(0)}";

    private long Start(int days) => BeijingTime.StartOf(today.AddDays(days)).ToUnixTimeMilliseconds();
}
