using OtpNet;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.People.SignIn.Factors;

/// <summary>The authenticator of an account.</summary>
internal sealed class SecondFactor
{
    public required string AccountId { get; init; }

    /// <summary>The secret in Base32, encrypted.</summary>
    [Encrypted("动态码的密钥", ByBox = true)]
    public required string Secret { get; init; }
    public required CodeHash Hash { get; init; }
    public required DateTimeOffset Since { get; init; }

    /// <summary>Codes of this step or an earlier one are no longer accepted.</summary>
    public required long LastStep { get; init; }
}

/// <summary>恢复码: can be used once in place of a code. Only its hash is stored.</summary>
internal sealed class RecoveryCode
{
    public required string AccountId { get; init; }
    public required string Hash { get; init; }
}

/// <summary>Consumes each code with a single SQL statement, so that only one of two programs that receive the same code accepts it.</summary>
internal sealed class SecondFactors(SignInDb db, SecretBox box, ILogger<SecondFactors> log)
{
    private const int RecoveryCodeCount = 10;

    // Leaves out characters that look alike; sixteen of these characters carry 80 bits.
    private const string Alphabet = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    /// <returns>The Chinese name of the kind of code used; null for a code that is wrong or already used.</returns>
    public async Task<string?> ConsumeCode(Account account, string typed)
    {
        var code = OneTimeCodes.NormaliseCode(typed);
        if (code.Length != OneTimeCodes.Digits)
        {
            var hash = HashOf(account, code);
            return await db.RecoveryCodes.Where(each => each.AccountId == account.Id && each.Hash == hash).ExecuteDeleteAsync() == 1 ? "恢复码" : null;
        }
        var factorQuery = db.Factors.Where(factor => factor.AccountId == account.Id);
        if (await factorQuery.AsNoTracking().SingleOrDefaultAsync() is not { } storedFactor || FindStep(storedFactor, code) is not { } step)
            return null;
        return await factorQuery.Where(factor => factor.LastStep < step).ExecuteUpdateAsync(set => set.SetProperty(factor => factor.LastStep, step)) == 1
            ? "动态码"
            : null;
    }

    /// <summary>Whether a code of the authenticator was typed that cannot be checked, because the sealing key is missing.</summary>
    public async Task<bool> CannotCheck(Account account, string typed)
    {
        if (OneTimeCodes.NormaliseCode(typed).Length != OneTimeCodes.Digits)
            return false;
        try
        {
            if (await db.Factors.AsNoTracking().SingleOrDefaultAsync(factor => factor.AccountId == account.Id) is { } storedFactor)
                box.Open(storedFactor.Secret);
            return false;
        }
        catch (CryptographicException fault)
        {
            return fault is LostKeyException;
        }
    }

    /// <summary>Puts new recovery codes in the place of the old ones; the caller commits.</summary>
    public async Task<IReadOnlyList<string>> RenewRecoveryCodes(Account account, CancellationToken ct)
    {
        await RemoveRecoveryCodes(account, ct);
        var codes = Enumerable.Range(0, RecoveryCodeCount).Select(_ => RandomNumberGenerator.GetString(Alphabet, 16)).ToList();
        db.RecoveryCodes.AddRange(codes.Select(code => new RecoveryCode { AccountId = account.Id, Hash = HashOf(account, code) }));
        return codes.ConvertAll(code => string.Join('-', code.Chunk(4).Select(part => new string(part))));
    }

    /// <summary>Takes the second factor off an account; the caller commits.</summary>
    public async Task Remove(Account account, CancellationToken ct)
    {
        db.Factors.RemoveRange(await db.Factors.Where(factor => factor.AccountId == account.Id).ToListAsync(ct));
        await RemoveRecoveryCodes(account, ct);
        account.TwoFactorEnabled = false;
    }

    private long? FindStep(SecondFactor factor, string code)
    {
        try
        {
            return OneTimeCodes.FindStep(Base32Encoding.ToBytes(box.Open(factor.Secret)), factor.Hash, code, db.Now);
        }
        catch (CryptographicException fault)
        {
            log.LogError(fault, "The key that sealed the second factor of account {Account} is gone; only its recovery codes work.", factor.AccountId);
            return null;
        }
    }

    private async Task RemoveRecoveryCodes(Account account, CancellationToken ct) =>
        db.RecoveryCodes.RemoveRange(await db.RecoveryCodes.Where(each => each.AccountId == account.Id).ToListAsync(ct));

    private static string HashOf(Account account, string code) => Sessions.HashOf($"{account.Id} {code}");
}
