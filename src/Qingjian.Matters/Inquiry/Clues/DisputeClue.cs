namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>A jurisdiction dispute, in which two bodies each consider a clue to be the other's.</summary>
/// <param name="With">The other body.</param>
/// <param name="Arbiter">Who decides.</param>
/// <param name="ArbiterDivision">The arbiter's area, if it uses this installation; null where its decision comes by letter.</param>
/// <param name="At">When the arbiter was asked.</param>
/// <param name="Outcome">The body that the arbiter designated; null until then.</param>
internal sealed record Dispute(string With, string Arbiter, string? ArbiterDivision, DateTimeOffset At, string? Outcome = null);

/// <summary>报请指定管辖 (办法30 arts 13 to 16): the level above decides. The time to decide on filing runs on.</summary>
internal sealed class DisputeClue(IOfficers officers) : EntityAction<Clue, DisputeClue.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("对方单位", Picker = Picker.Unit, MaxLength = 60)] string With,
        [FormField("争议的理由", MaxLength = 2000)] string Reason,
        [FormField("报请的机关", Picker = Picker.Unit, MaxLength = 60, Optional = true, Hint = "不填默认为本系统中的上一级生态环境局")] string? Arbiter = null
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(entity is { Dispute: null, TransferReceivedOn: null });

    private static readonly Rule<Clue>[] Rules =
    [
        ClueRules.NotInCase,
        new("dispute-received", "对方尚未签收", "", it =>
            it.TransferReceivedOn is null ? null : $"{it.TransferredTo}已经签收；如其不接受，应由其报请指定管辖。"
        ),
        new("dispute-known", "只报请一次", "", it => it.Dispute is { } known ? $"已经报请{known.Arbiter}指定管辖，不能再次报请。" : null),
    ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var (typedArbiter, area) = (UserInput.Text(request.Arbiter), work.Caller.Division);
        var superior =
            typedArbiter.Length > 0 || area.Length <= 2
                ? null
                : await officers.FindCovering(area[..Math.Min(4, area.Length - 2)].PadRight(6, '0'), OrganisationKind.Bureau, work.Cancellation);
        if (superior is null && typedArbiter.Length == 0)
            return Refusal.OfField("dispute-arbiter", "arbiter", "本系统中没有上一级机关，请填写报请指定管辖的机关。");
        entity.Dispute = new(request.With.Trim(), superior?.Name ?? typedArbiter, superior?.Division, work.Now);
        work.AddHistory($"与{entity.Dispute.With}对管辖有争议，报请{entity.Dispute.Arbiter}指定");
        return null;
    }
}
