using Microsoft.AspNetCore.Http.Json;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Cases.Mobile;

/// <summary>Imports a receipt, or an order with its receipt, from the export of a phone whose officer cannot sign in. The row gets the same id as when the
/// phone sends it directly, so either may arrive first.</summary>
internal sealed class ReceiveExported(
    MattersDb db,
    InstallationKeys keys,
    IPostHolders holders,
    ReceiveReceipt receipts,
    ReceiveSiteOrder orders,
    IOptions<JsonOptions> json
)
{
    private const string SealPlace = "served";

    /// <param name="Key">An AES-256 key, wrapped for the server.</param>
    /// <param name="Sealed">JSON with what the phone would have sent, as <c>order</c> or as <c>service</c>, sealed for the place <c>served</c>.</param>
    /// <param name="Signature">The phone's signature over <c>served</c>, a line feed and the hexadecimal SHA-256 of that JSON.</param>
    internal sealed record Request(string PhoneId, byte[] Key, byte[] Sealed, string Signature);

    internal sealed record Content(ReceiveSiteOrder.Request? Order = null, ReceiveReceipt.Request? Service = null);

    public async Task<Refusal?> Handle(Request request, CancellationToken ct)
    {
        if (
            await db.Set<Phone>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.PhoneId, ct) is not { } phone
            || !Intake.MayCarry(db.Caller, phone.PersonId)
        )
            return Refusal.Of("phone-unknown", "该回证并非在您的手机上签署。请交给送达人所在单位的执法负责人接收。").WithStatus(StatusCodes.Status404NotFound);
        if (phone.State == PhoneState.Lost)
            return Refusal.Of("phone-lost", "该手机已经报失。请核实并登记找回，再接收其中的回证。");
        var (owner, name) = await phone.FindOwner(holders, ct);
        var officer = new OriginalActor(owner, name, "执法人员");
        return DecryptContent(request, phone, await keys.Get(ct)) switch
        {
            { Order: { } order } => await db.RunAsDoneBy(officer, () => orders.Handle(order, officer.PersonId, ct)),
            { Service: { } service } => (await db.RunAsDoneBy(officer, () => receipts.Handle(service, officer.PersonId, ct))).Fault(),
            _ => Refusal.Of("notebook-unfit", "该回证的签名或密钥与本系统不一致，未予接收。请在手机上重新导出。"),
        };
    }

    private Content? DecryptContent(Request request, Phone phone, InstallationKeys.Pair installation)
    {
        if (installation.Unwrap(request.Key) is not { Length: 32 } secret)
            return null;
        using var key = new AesGcm(secret, PhoneSeal.TagBytes);
        if (
            PhoneSeal.Open(key, request.Sealed, SealPlace) is not { } text
            || !phone.HasSigned($"{SealPlace}\n{Convert.ToHexStringLower(SHA256.HashData(text))}", request.Signature)
        )
            return null;
        try
        {
            return JsonSerializer.Deserialize<Content>(text, json.Value.SerializerOptions);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
