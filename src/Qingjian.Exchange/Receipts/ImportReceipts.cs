using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Returns;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Exchange.Receipts;

/// <summary>上报回执: imports a platform's response to the rows sent to it. Each refused row is returned to its matter; importing a receipt again changes
/// nothing.</summary>
internal sealed partial class ImportReceipts(ExchangeDb db, IEnumerable<ISentRows> senders, Workflow<ReturnedRow> workflow, LiveSignals live) : IImportKind
{
    public const string Form = "报表",
        Batch = "上报批次",
        Result = "结果",
        Reason = "原因",
        Accepted = "接收",
        Refused = "退回";

    public string Key => "receipts";
    public string Name => "上报回执";
    public Permission Duty => Permission.ReportUpward;
    public int Order => 95;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var forms = (await ListForms(ct)).ConvertAll(each => each.Form);
        TemplateColumn[] fixedColumns =
        [
            new(Form, "回执对应的报表。", Required: true, Choices: [.. forms.Select(form => form.Name)], Width: 30),
            new(Batch, "本系统的批次号；不填默认为该条最近上报的一批。", Example: "上报〔2026〕1号", Width: 20),
            new(Result, "接收或退回；不填时，写有原因的视为退回。", Choices: [Accepted, Refused], Width: 10)
            {
                Also = ["处理结果", "校验结果", "审核结果", "上报结果", "导入结果", "入库状态", "是否成功", "是否通过", "是否入库", "是否退回"],
            },
            new(Reason, "平台退回的原因。", Width: 50)
            {
                Also = ["退回原因", "错误原因", "失败原因", "不通过原因", "错误信息", "错误描述", "校验信息", "问题描述", "审核意见"],
            },
        ];
        var keys = forms
            .GroupBy(form => form.KeyName)
            .Select(same => new TemplateColumn(same.Key, $"{string.Join('、', same.Select(form => form.Name))}据此标识记录。", Width: 24)
            {
                Also = [.. same.Select(form => form.KeyCode).OfType<string>()],
            });
        return [.. fixedColumns.Concat(keys).DistinctBy(column => column.Title)];
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var forms = await ListForms(ct);
        var keys = forms.Select(each => each.Form.KeyName).Distinct().ToList();
        var sent = new Dictionary<string, ILookup<string, SentRow>>();
        var returned = await db.Returns.Select(one => new { one.RowId, one.Reasons }).ToDictionaryAsync(one => one.RowId, one => one.Reasons, ct);
        return async row =>
        {
            var cells = new Cells(columns, row);
            var (reason, formKey) = (ParseRefusalReason(cells), UserInput.NameKey(cells.Text(Form)));
            var (sender, form) = forms.Find(each => UserInput.NameKey(each.Form.Name) == formKey);
            if (form is null)
            {
                cells.AddFault(Form, "请从列表中选择报表。");
                return ToUnchangedRow(cells);
            }
            if (!sent.TryGetValue(form.Name, out var rows))
                sent[form.Name] = rows = (await sender.Read(form.Name, ct)).ToLookup(one => NormaliseKey(one.Key));
            // A receipt may use another form's heading for the key column.
            var title = cells.Text(form.KeyName).Length > 0 ? form.KeyName : keys.Find(key => rows.Contains(NormaliseKey(cells.Text(key)))) ?? form.KeyName;
            if (FindSentRow(cells, title, [.. rows[NormaliseKey(cells.Text(title))]]) is not { } sentRow)
                return ToUnchangedRow(cells);
            if (returned.GetValueOrDefault(sentRow.Id) is { } knownReasons && (reason is null || knownReasons.Contains(reason)))
            {
                if (reason is null)
                    cells.Note(Result, "该条已经登记为退回，不再改动。");
                return ToUnchangedRow(cells);
            }
            cells.ReportStored(Result, reason is null ? Accepted : Refused);
            cells.ReportMatch(title, sentRow.Key);
            cells.ReportFilled(Batch, sentRow.Batch, "未填写，取该条最近上报的一批。");
            if (reason is not null && SaysRefused(cells))
                cells.Note(Reason, $"退回给“{sentRow.Matter.Title}”（{sentRow.Batch}）。");
            cells.Effect = reason is null ? null : "退回承办人的待办";
            return cells.ToCheckedRow(new Dictionary<string, string>(), () => ApplyReceipt(form, sentRow, reason, ct));
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(UpwardBatchStateMachine.Table.Topic);
        live.Raise(ReturnedRowStateMachine.Table.Topic);
        live.Raise("inbox");
        return Task.CompletedTask;
    }

    private async Task<List<(ISentRows Sender, SentForm Form)>> ListForms(CancellationToken ct)
    {
        var all = new List<(ISentRows, SentForm)>();
        foreach (var sender in senders)
            all.AddRange((await sender.ListForms(ct)).Select(form => (sender, form)));
        return all;
    }

    // The reason for a refusal; null for an accepted row. An ambiguous result is reported as a fault, because a refusal must never be taken for an acceptance.
    private static string? ParseRefusalReason(Cells cells)
    {
        var (result, reason) = (cells.Text(Result), cells.ReadLine(Reason, 1000));
        if (AcceptancePattern().IsMatch(result.Length > 0 ? result : reason))
            return null;
        if (result.Length == 0 && reason.Length == 0)
            cells.AddFault(Result, "该行没有结果，也没有原因。如平台已经接收，请填写“接收”。");
        else if (result.Length > 0 && !IsRefusalText(result))
            cells.AddFault(Result, $"无法判断“{result}”是接收还是退回，请改填“接收”或“退回”。");
        else if (result.Length == 0 && PendingPattern().IsMatch(reason))
            cells.AddFault(Result, $"无法判断“{reason}”是接收还是退回，请填写结果；如平台尚无结论，请删去该行。");
        return reason.Length > 0 ? reason : "平台未说明原因";
    }

    private static bool SaysRefused(Cells cells) =>
        cells.Text(Result) is { Length: > 0 } result ? IsRefusalText(result) : cells.Text(Reason).Length > 0 && !PendingPattern().IsMatch(cells.Text(Reason));

    private static SentRow? FindSentRow(Cells cells, string title, List<SentRow> rows)
    {
        var batch = NormaliseKey(cells.Text(Batch));
        var sentRow = rows.FindLast(one => batch.Length == 0 || NormaliseKey(one.Batch) == batch);
        if (sentRow is null)
            cells.AddFault(
                title,
                cells.Text(title) is { Length: > 0 } key ? $"已登记上报的批次中没有“{key}”。请核对报表和批次；如尚未登记上报，请先登记。" : $"请填写{title}。"
            );
        else if (rows.FindLast(one => one.Matter.Id == sentRow.Matter.Id) is { } last && last.Id != sentRow.Id)
        {
            cells.Note(title, $"该条此后又随{last.Batch}上报，该回执对其不再适用。");
            return null;
        }
        return sentRow;
    }

    private async Task<AuditRecord?> ApplyReceipt(SentForm form, SentRow sent, string? reason, CancellationToken ct)
    {
        var row = await db.Rows.FindAsync([sent.Id], ct);
        if (row is not null && row.State != UpwardRowState.Refused)
        {
            var batch = (await db.Batches.FindAsync([row.BatchId], ct))!;
            row.State = reason is null ? UpwardRowState.Accepted : UpwardRowState.Refused;
            (batch.AnsweredAt, batch.Refused) = (db.Now, batch.Refused + (reason is null ? 0 : 1));
        }
        if (reason is null)
            return null;
        // Platforms write a line for each fault of a row.
        var existingReturn = db.Returns.Local.FirstOrDefault(one => one.RowId == sent.Id)
            ?? await db.Returns.FirstOrDefaultAsync(one => one.RowId == sent.Id, ct);
        if (existingReturn is not null)
            existingReturn.Reasons = [.. existingReturn.Reasons.Union([reason])];
        else
            workflow.AddNew(
                new ReturnedRow
                {
                    Id = NewId.Make(),
                    Division = sent.Matter.Division,
                    RowId = sent.Id,
                    BatchId = row?.BatchId,
                    Batch = sent.Batch,
                    FormName = form.Name,
                    MatterId = sent.Matter.Id,
                    Matter = sent.Matter,
                    Title = sent.Matter.Title,
                    Reasons = [reason],
                    ReturnedAt = db.Now,
                },
                "return",
                "平台退回",
                reason: reason
            );
        return null;
    }

    private static CheckedRow ToUnchangedRow(Cells cells) =>
        cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<AuditRecord?>(null)) with
        {
            Changes = [],
        };

    // Platforms hand numbers back with other brackets than they were sent with.
    private static string NormaliseKey(string key) => Brackets().Replace(UserInput.NameKey(key), "|");

    [GeneratedRegex(@"[〔〕\[\]【】()]")]
    private static partial Regex Brackets();

    [GeneratedRegex(
        "^(((已|校验|审核|处理|上传|上报|导入|入库|接收)?(成功|通过|接收|入库|正常|合格|同意|无误|(无|没有|未见|未[发出]现|不存在)(任何)?(错误|异常|问题))|不退回)[，,。！!]?){1,2}$"
    )]
    private static partial Regex AcceptancePattern();

    // Matches progress notes of the platform, which are not reasons for a refusal.
    [GeneratedRegex(
        "^((已(提交|上传|上报|受理)|(等?待|正在)(上级|平台|人工|[省市部]级)?(审核|审批|复核|处理|校验|受理|确认|入库|接收|定)中?|[尚暂]?未(审核|处理)"
            + "|(审核|审批|复核|处理|校验|排队|入库)中|(未|不予|无需|撤销)退回|请稍[后候](查询)?)[，,。！!]?){1,2}$"
    )]
    private static partial Regex PendingPattern();

    // 未退回, 不予退回 and 未出现异常 contain a word of refusal, but are not refusals.
    private static bool IsRefusalText(string result) => RefusalPattern().Matches(result).Any(word => UserInput.FindMention(result, word.Value) >= 0);

    [GeneratedRegex("失败|退回|驳回|拒|错误|异常|(不予?|未[予能被]?|没有)(成功|通过|接收|入库|合格|同意)")]
    private static partial Regex RefusalPattern();
}
