using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>The informant adds a picture or film.</summary>
internal sealed class AddToComplaint(MattersDb db) : EntityAction<Complaint, AddToComplaint.Further>
{
    /// <param name="SentName">The informant's own name for the file, which is sealed.</param>
    internal sealed record Further(string FileId, string SentName);

    public override Task<Refusal?> Execute(Complaint entity, Further request, UnitOfWork work)
    {
        db.StoreFileName(entity.Id, entity.FileIds.Count, request.SentName);
        entity.FileIds = [.. entity.FileIds, request.FileId];
        return Task.FromResult<Refusal?>(null);
    }
}
