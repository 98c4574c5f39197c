using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>The lines of the ledger of fines as they stand today, by the day on which the decision was served.</summary>
internal sealed class FineSet(MattersDb db, IWorkplaces workplaces) : IStoredDataset
{
    /// <param name="Imposed">This and the other amounts are fen.</param>
    /// <param name="Owed">The amount that was due by today.</param>
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, bool OnTheSpot, long Imposed, long Paid, long Owed)
        : HandledRow(Title, Path, Division, Day)
    {
        public long Overdue { get; init; }
        public long NotYetDue { get; init; }
        public decimal LateFeePaid { get; init; }
        public bool AtCourt { get; init; }
    }

    private sealed class Account
    {
        public required string Id { get; init; }
        public required string? EnterpriseId { get; init; }
        public required IReadOnlyList<CaseRole> Roles { get; init; }
        public required Execution? Execution { get; init; }

        /// <summary>The stored JSON of the payments of an on-the-spot penalty. Empty for a case, which stores its payments in its execution.</summary>
        public required string Payments { get; init; }
    }

    private static readonly DatasetModel ModelDefinition = new("fines", "罚没款执行", "送达日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("procedure", "程序", row => row.OnTheSpot ? new("summary", "简易程序") : new("ordinary", "普通程序")),
            HandledRow.Unit,
        ],
        Measures =
        [
            Measure.Over<Row>(Aggregate.Sum, "imposed", "已送达的罚没金额", "元", "已送达的决定所处罚款和没收的金额", row => row.Imposed / 100m),
            Measure.Over<Row>(Aggregate.Sum, "paid", "已缴金额", "元", "至今已缴的罚没款和加处罚款", row => row.Paid / 100m),
            Measure.Over<Row>(Aggregate.Sum, "outstanding", "逾期未缴金额", "元", "已过缴纳期限而未缴、未核销的罚没款和加处罚款", row => row.Overdue / 100m),
            Measure.Ratio<Row>(
                "paid-rate",
                "罚没款执行率",
                "至今已缴的金额 ÷ 应缴的金额（罚没款和加处罚款，减去撤销、变更冲减的部分和尚未到缴款期限的部分）",
                row => row.Paid / 100m,
                row => row.Owed / 100m
            ),
            Measure.Over<Row>(Aggregate.Sum, "late-fee-paid", "已缴加处罚款", "元", "登记缴款时记为加处罚款的金额之和", row =>
                row.LateFeePaid > 0 ? row.LateFeePaid : null
            ),
            Measure.Count<Row>("court", "申请强制执行", "件", "已申请人民法院强制执行或法院已受理的决定", row => row.AtCourt),
            Measure.Over<Row>(Aggregate.Sum, "not-yet-due", "未到期金额", "元", "尚未到缴纳期限的罚没款，含批准延期、分期的", row => row.NotYetDue / 100m),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var places = await workplaces.LoadByPerson(ct);
        var lines = ReadFines.QueryLinesOn(db.Set<FineStretch>().InDivision(slice.Division).Between(slice, row => (DateOnly?)row.ImposedOn), db.Today);
        var cases = db.Set<Case>()
            .Select(one => new Account
            {
                Id = one.Id,
                EnterpriseId = one.EnterpriseId,
                Roles = one.Roles,
                Execution = one.Execution,
                Payments = "",
            });
        var spots = db.Set<SpotPenalty>()
            .Select(one => new Account
            {
                Id = one.Id,
                EnterpriseId = one.EnterpriseId,
                Roles = one.Officers,
                Execution = one.Execution,
                Payments = (string)(object)one.Payments,
            });
        return [.. await ReadRows(cases), .. await ReadRows(spots)];

        // The ledger line of a sealed case joins no account, so it is left out.
        Task<IReadOnlyList<CountedRow>> ReadRows(IQueryable<Account> accounts) =>
            (
                from line in lines
                join account in accounts on line.Id equals account.Id
                select new
                {
                    line.Id,
                    Title = line.Number + " " + line.Party,
                    line.Division,
                    line.ImposedOn,
                    line.OnTheSpot,
                    line.Imposed,
                    line.Paid,
                    Owed = line.Imposed + line.LateFee - line.Cancelled - line.NotYetDue,
                    Overdue = line.Outstanding - line.NotYetDue,
                    line.NotYetDue,
                    account.EnterpriseId,
                    account.Roles,
                    account.Execution,
                    account.Payments,
                }
            ).ToCounted(
                fields,
                one => new Row(one.Title, PathOf(one.Id, one.OnTheSpot), one.Division, one.ImposedOn, one.OnTheSpot, one.Imposed, one.Paid, one.Owed)
                {
                    EnterpriseId = one.EnterpriseId,
                    Officers = HandledRow.Investigators(one.Roles),
                    Workplaces = HandledRow.WorkplacesOf(one.Roles, places),
                    Overdue = one.Overdue,
                    NotYetDue = one.NotYetDue,
                    LateFeePaid = SumLateFees(one.Payments, one.Execution),
                    AtCourt = one.Execution != null && (one.Execution.AppliedToCourtOn ?? one.Execution.CourtAcceptedOn) != null,
                },
                ct
            );
    }

    private static string PathOf(string id, bool onTheSpot) => onTheSpot ? $"/spot-penalties/{id}" : $"/cases/{id}";

    private static decimal SumLateFees(string payments, Execution? execution) =>
        (payments.Length > 0 ? JsonSerializer.Deserialize<List<Payment>>(payments, StoredJson.Options) : execution?.Payments)?.Sum(one => one.LateFee.Yuan)
        ?? 0;
}
