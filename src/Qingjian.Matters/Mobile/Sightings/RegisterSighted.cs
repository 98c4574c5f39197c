using Qingjian.Judgement.Causes;
using Qingjian.Matters.Campaigns;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>建立污染源档案 from what was noted on site. Industry and outlets are left to those who keep the register.</summary>
internal sealed class RegisterSighted(MattersDb db, ISources sources, LinkSighted linker) : EntityAction<Sighting, RegisterSighted.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("种类")] FoundKind Kind,
        [FormField("名称", MaxLength = 100, Hint = "如无字号，请填写经营者和场所名称")] string Name,
        [FormField("地址")] string Address,
        [FormField("统一社会信用代码", MaxLength = 30, Optional = true)] string? CreditCode = null,
        [FormField("法定代表人或经营者", MaxLength = 50, Optional = true)] string? Representative = null,
        [FormField("是已登记单位的另一个厂区", Optional = true)] bool AnotherPlant = false
    ) : IRequest;

    public override Task<bool> IsOffered(Sighting entity, UnitOfWork work) => Task.FromResult(entity.EnterpriseId is null);

    public override Task<Refusal?> Guard(Sighting entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckMayRegister(work.Caller)
                ?? (entity.EnterpriseId is null ? null : Refusal.Of("sighting-registered", "已有档案。如关联有误，请用“关联已有档案”改正。"))
        );

    public override async Task<Refusal?> Execute(Sighting entity, Request request, UnitOfWork work)
    {
        string? code = null;
        if (!string.IsNullOrWhiteSpace(request.CreditCode))
        {
            if (!CreditCode.Read(request.CreditCode).Try(out var read, out var why))
                return Refusal.OfField(why.Code, "creditCode", $"{why.Message}。");
            code = read.Code.Value;
        }
        var (id, name, key) = (NewId.Make(), UserInput.Line(request.Name), UserInput.NameKey(request.Name));
        // A new source reaches the register of sources a moment after its sighting refers to it.
        var linkedSightings = await db.Set<Sighting>()
            .Where(each => each.EnterpriseId != null)
            .Select(each => new { each.EnterpriseId, each.Target })
            .ToListAsync(work.Cancellation);
        var names = (await sources.AllEnterprises(work.Cancellation)).ToDictionary(each => each.Id, each => each.Name);
        if (
            names
                .Values.Concat(linkedSightings.Where(each => !names.ContainsKey(each.EnterpriseId!)).Select(each => each.Target))
                .Any(known => UserInput.NameKey(known) == key)
        )
            return Refusal.OfField("source-known", "name", $"“{name}”已经有档案，请用“关联已有档案”；如确为另一处，请在名称中注明位置。");
        if (code is not null && !request.AnotherPlant && await sources.AllPlantIds(code, work.Cancellation) is [var sisterPlantId, ..])
        {
            var registeredText = names.TryGetValue(sisterPlantId, out var other) ? $"已登记为“{other}”。如是同一处，请用“关联已有档案”" : "已由其他地区登记";
            return Refusal.OfField("source-known", "creditCode", $"该信用代码{registeredText}；如为该单位的另一厂区，请在下方注明。");
        }

        var note = $"{entity.PersonName}于{BeijingTime.InChinese(BeijingTime.DayOf(entity.FoundAt))}现场发现。";
        work.AddHistory($"建立{name}的档案")
            .Publish(
                // The firm's own accounts can read the note, so a grid worker, who is the firm's neighbour, is not named.
                new SourceFound(
                    id,
                    DiscoverSource.CodeOf(request.Kind),
                    name,
                    entity.Division,
                    entity.Longitude,
                    entity.Latitude,
                    entity.ByGridWorker ? "现场发现。" : note
                )
                {
                    Address = UserInput.Line(request.Address),
                    CreditCode = code,
                    CreditCodeUnknown = code is null && request.Kind == FoundKind.Plant && entity.PartyForm != PartyForm.NaturalPerson,
                    LegalName = request.AnotherPlant && entity.PartyName != name ? entity.PartyName : "",
                    LegalRepresentative = UserInput.Line(request.Representative ?? ""),
                }
            );
        work.Publish(new SightingLinked(entity.Id, Registered: true));
        await linker.MoveToSource(entity, id, name, work.Cancellation);
        return null;
    }
}
