using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Summary;
using Qingjian.Platform.Datasets;

namespace Qingjian.Cases.Quality.Tallies;

/// <summary>The lines of the ledger of fines as they stand today, by the day on which the decision was served.</summary>
internal sealed class FineSet(MattersDb db, IWorkplaces workplaces) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, ReadFines.Line Line, Execution? Execution)
        : HandledRow(Title, Path, Division, Day)
    {
        public decimal LateFeePaid { get; init; }
    }

    private sealed record Account(string Id, string? EnterpriseId, IReadOnlyList<CaseRole> Roles, Execution? Execution, IReadOnlyList<Payment>? Payments);

    private static readonly DatasetModel Described = new("fines", "罚没款执行", "送达日期", Duty.ReadCases)
    {
        OfEnterprises = true,
        OfOfficers = true,
        Dimensions =
        [
            Dimension.One<Row>("procedure", "程序", row => row.Line.OnTheSpot ? new("summary", "简易程序") : new("ordinary", "普通程序")),
            HandledRow.Unit,
        ],
        Measures =
        [
            Measure.Over<Row>(Aggregate.Sum, "imposed", "罚没金额", "元", "已送达的决定所处罚款和没收的金额", row => row.Line.Imposed / 100m),
            Measure.Over<Row>(Aggregate.Sum, "paid", "已缴金额", "元", "至今已缴的罚没款和加处罚款", row => row.Line.Paid / 100m),
            Measure.Over<Row>(Aggregate.Sum, "outstanding", "逾期未缴金额", "元", "已过缴纳期限而未缴、未核销的罚没款和加处罚款", row =>
                row.Line.Overdue / 100m
            ),
            Measure.Ratio<Row>(
                "paid-rate",
                "罚没款执行率",
                "至今已缴的金额 ÷ 应缴的金额（罚没款和加处罚款，减去撤销、变更冲减的部分和还没有到缴款期限的部分）",
                row => row.Line.Paid / 100m,
                row => (row.Line.Imposed + row.Line.LateFee - row.Line.Cancelled - row.Line.NotYetDue) / 100m
            ),
            Measure.Over<Row>(Aggregate.Sum, "late-fee-paid", "已缴加处罚款", "元", "登记缴款时记为加处罚款的金额之和", row =>
                row.LateFeePaid > 0 ? row.LateFeePaid : null
            ),
            Measure.Count<Row>("court", "申请强制执行", "件", "已申请人民法院强制执行或者法院已受理的决定", row =>
                (row.Execution?.AppliedToCourtOn ?? row.Execution?.CourtAcceptedOn) is not null
            ),
            Measure.Over<Row>(Aggregate.Sum, "not-yet-due", "未到期金额", "元", "还没有到缴纳期限的罚没款，含批准延期、分期的", row =>
                row.Line.NotYetDue / 100m
            ),
        ],
    };

    public DatasetModel Model => Described;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken stop)
    {
        var lines = ReadFines.On(db.Set<FineStretch>().In(slice.Division).Between(slice, row => (DateOnly?)row.ImposedOn), db.Today);
        var ids = lines.Select(line => line.Id);
        List<Account> accounts =
        [
            .. await db.Set<Case>()
                .Where(one => ids.Contains(one.Id))
                .Select(one => new Account(one.Id, one.EnterpriseId, one.Roles, one.Execution, null))
                .ToListAsync(stop),
            .. await db.Set<SpotPenalty>()
                .Where(one => ids.Contains(one.Id))
                .Select(one => new Account(one.Id, one.EnterpriseId, one.Officers, one.Execution, one.Payments))
                .ToListAsync(stop),
        ];
        // The line of a sealed case finds no account.
        var rows =
            from line in await lines.ToListAsync(stop)
            join account in accounts on line.Id equals account.Id
            let path = line.OnTheSpot ? $"/spot-penalties/{line.Id}" : $"/cases/{line.Id}"
            select new Row($"{line.Number} {line.Party}", path, line.Division, line.ImposedOn, line, account.Execution)
            {
                EnterpriseId = account.EnterpriseId,
                Officers = HandledRow.Investigators(account.Roles),
                LateFeePaid = (account.Payments ?? account.Execution?.Payments ?? []).Sum(payment => payment.LateFee.Yuan),
            };
        return await HandledRow.Placed(rows, workplaces, stop);
    }
}
