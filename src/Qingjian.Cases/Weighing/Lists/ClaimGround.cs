using Qingjian.Cases.Ordinary;
using Qingjian.Judgement;

namespace Qingjian.Cases.Weighing.Lists;

/// <summary>适用清单事项: the officers show, condition by condition, that an item of a list of leniency is met.</summary>
internal sealed class ClaimGround(CaseOffice office, Rulebook book, IWeighing weighing) : ActOnCase<ClaimGround.Request>(office)
{
    private const int LongestNote = 500;

    /// <param name="ItemId">The item.</param>
    /// <param name="Kind">One of what may follow from it.</param>
    /// <param name="Proofs">For each condition that the file does not answer by itself.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string ItemId, LeniencyKind Kind, IReadOnlyList<Shown> Proofs, long Version) : IAsk
    {
        /// <summary>Number of the violation; null is the first.</summary>
        public int? Violation { get; init; }
    }

    internal sealed record Shown(string ConditionId, string Note, IReadOnlyList<string> EvidenceIds);

    protected override Task<Refusal?> Not(CaseWork work) => work.Uncertified();

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if (!file.Violation(request.Violation).Try(out var one, out var why))
            return why;
        var items = await ItemFit.Of(work.Db, book, file, one, await weighing.Known(file, one, false, work.Stop), work.Stop);
        if (items.FirstOrDefault(each => each.Id == request.ItemId && each.Kinds.Contains(request.Kind)) is not { } item)
            return Refusal.OfField("no-list-item", "itemId", "本案的案由和区域没有这个清单事项，请刷新后再选。");
        var (onFile, shown) = ((await work.Evidence()).Select(each => each.Id).ToHashSet(), new List<ConditionShown>());
        foreach (var condition in item.Conditions)
        {
            var given = request.Proofs.FirstOrDefault(each => each.ConditionId == condition.Id);
            var (note, evidence) = (given?.Note.Trim() ?? "", given?.EvidenceIds ?? []);
            if (condition.Met == false)
                return Refusal.OfField(
                    "condition-unmet",
                    condition.Id,
                    $"不符合{item.Article}的条件“{condition.Text}”：{condition.By!.Said}。记载有误的，请先更正。"
                );
            if (!evidence.All(onFile.Contains) || (condition.Met is null && evidence.Count == 0))
                return Refusal.OfField(
                    "condition-unproven",
                    condition.Id,
                    $"{item.Article}的条件“{condition.Text}”须有本案证据证明（如{condition.Proof}），请登记并选定证据。"
                );
            if (note.Length > LongestNote)
                return Refusal.OfField("too-long", condition.Id, $"说明不能超过{LongestNote}字，请缩短。");
            shown.Add(new(condition.Text, note.Length > 0 ? note : condition.By?.Said ?? "", [.. evidence.Union(condition.By?.EvidenceIds ?? [])]));
        }
        work.Db.RemoveRange((await CaseGround.Of(work, one)).Where(each => each.ItemId == item.Id));
        work.Db.Add(
            new CaseGround
            {
                Id = NewId.Make(),
                CaseId = file.Id,
                Violation = one.Number,
                Division = file.Division,
                ItemId = item.Id,
                Name = item.Name,
                Kind = request.Kind,
                Article = item.Article,
                Conditions = shown,
                Cut = request.Kind == LeniencyKind.Lighter ? item.Cut : null,
                ByName = work.Caller.Name,
                At = work.Now,
            }
        );
        var anew = request.Kind is not (LeniencyKind.May or LeniencyKind.NoCoercion) && one.Assessment is not null;
        if (anew)
            file.Put(one with { Assessment = null });
        work.Say(file.About(one.Number, $"适用清单事项：{item.Name}（{request.Kind.InChinese()}）{(anew ? "，原裁量不再有效" : "")}"));
        return null;
    }
}
