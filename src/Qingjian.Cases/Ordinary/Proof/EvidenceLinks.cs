namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>Which evidence of a case proves which element, as its officers said last.</summary>
internal sealed class EvidenceLinks : IDivisionScoped
{
    /// <summary>That of the case.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public IReadOnlyList<EvidenceLink> Links { get; set; } = [];

    /// <summary>Ordinal of the last piece that lay before them then; 0 where that is not known.</summary>
    public int Seen { get; set; }

    /// <summary>One for each monitoring report whose sampling was entered.</summary>
    public IReadOnlyList<Sampling> Samplings { get; set; } = [];

    /// <summary>The row of a case for a change; a new one before the first.</summary>
    public static async Task<EvidenceLinks> Of(CaseWork work) =>
        await work.Db.Set<EvidenceLinks>().SingleOrDefaultAsync(each => each.Id == work.Case.Id, work.Cancellation)
        ?? work.Db.Add(new EvidenceLinks { Id = work.Case.Id, Division = work.Case.Division }).Entity;

    /// <summary>A violation has left the case: its ticks go, and those of the later ones move up with them.</summary>
    public void Forget(int violation) =>
        Links = [
            .. from link in Links
            let of = ViolationElement.Parse(link.ElementId)
            where of.Violation != violation
            select of.Violation < violation ? link : link with { ElementId = ViolationElement.IdOf(of.Code, of.Violation - 1) },
        ];
}

/// <summary>One piece of evidence proves one element.</summary>
internal sealed record EvidenceLink(string ElementId, string EvidenceId);
