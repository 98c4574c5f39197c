using System.Runtime.InteropServices;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;
using ISession = Net.Pkcs11Interop.HighLevelAPI.ISession;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>How to log in to a token. This is a class rather than a record, so that nothing prints the PIN.</summary>
/// <param name="token">Label of the token; empty for the only one.</param>
/// <param name="storedAs">Names the stored PIN; null for one that a person has just typed.</param>
internal sealed class DeviceLogin(string token, string pin, string? storedAs)
{
    public string Token => token;
    public string Pin => pin;
    public string? StoredAs => storedAs;
}

/// <summary>One PKCS#11 module. Calls run one at a time on a thread of their own, because a native call that hangs cannot be cancelled.</summary>
internal sealed class DeviceDriver(string path, TimeSpan timeout) : IDisposable
{
    public const string UnavailableCode = "signing-away";

    public static readonly Refusal PinRefused = Refusal.Of(
        "signing-pin",
        "签名设备不接受保存的 PIN，或只剩最后一次机会。为免设备被锁，系统不再尝试。请在“签名密钥”中点击“重新连接”，输入正确的 PIN。"
    );

    private static readonly Refusal NoResponse = Refusal.Of(UnavailableCode, "签名设备没有响应。请检查设备连接，或拔下后重新插上，然后再试。");
    private static readonly Pkcs11InteropFactories Factories = new();

    private readonly SemaphoreSlim mutex = new(1);
    private readonly HashSet<string> refusedPins = [];
    private volatile Task timedOutCall = Task.CompletedTask;
    private IPkcs11Library? library;

    // The library asks for libdl.so, which servers have only under its versioned name.
    static DeviceDriver() =>
        NativeLibrary.SetDllImportResolver(typeof(ISession).Assembly, (name, _, _) =>
            name == "libdl" && NativeLibrary.TryLoad("libdl.so.2", out var found) ? found : 0
        );

    /// <summary>Runs the work in a session that is logged in; it also gets the label of the token.</summary>
    public async Task<Outcome<T>> Use<T>(DeviceLogin login, Func<ISession, string, Outcome<T>> work, CancellationToken ct)
    {
        while (!await mutex.WaitAsync(TimeSpan.FromMilliseconds(100), ct))
            if (!timedOutCall.IsCompleted)
                return NoResponse;
        var call = Task.Factory.StartNew(() => RunAndRelease(login, work), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        try
        {
            return await call.WaitAsync(timeout, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            timedOutCall = call;
            return NoResponse;
        }
    }

    public void Dispose()
    {
        if (!mutex.Wait(0))
            return;
        Unload();
        mutex.Dispose();
    }

    private Outcome<T> RunAndRelease<T>(DeviceLogin login, Func<ISession, string, Outcome<T>> work)
    {
        try
        {
            if (login.StoredAs is { } stored && refusedPins.Contains(stored))
                return PinRefused;
            // Many modules notice a device that was plugged in again only when they are reloaded.
            for (var freshlyLoaded = library is null; ; freshlyLoaded = true)
            {
                var outcome = Attempt(login, work);
                if (outcome is not Refusal { Code: UnavailableCode })
                    return outcome;
                Unload();
                if (freshlyLoaded)
                    return outcome;
            }
        }
        finally
        {
            mutex.Release();
        }
    }

    private Outcome<T> Attempt<T>(DeviceLogin login, Func<ISession, string, Outcome<T>> work)
    {
        try
        {
            library ??= Factories.Pkcs11LibraryFactory.LoadPkcs11Library(Factories, path, AppType.MultiThreaded);
            var tokens = library
                .GetSlotList(SlotsType.WithTokenPresent)
                .Select(slot => (Slot: slot, Token: slot.GetTokenInfo()))
                .Where(each => each.Token.TokenFlags.TokenInitialized)
                .ToList();
            if (tokens.Count == 0)
                return Refusal.Of(UnavailableCode, "未找到签名设备。请确认设备已插在服务器上（密码机已经连通），然后再试。");
            if (tokens.FindAll(each => login.Token.Length == 0 || each.Token.Label == login.Token) is not [var found])
                return Refusal.Of(
                    UnavailableCode,
                    $"不能确定所需的签名设备。当前连接的设备：{string.Join('、', tokens.Select(each => each.Token.Label))}。请核对令牌名称。"
                );
            // Closing the only session logs out.
            using var session = found.Slot.OpenSession(SessionType.ReadOnly);
            if (LogIn(session, found.Slot, found.Token.TokenFlags, login) is not { } why)
                return work(session, found.Token.Label);
            if (login.StoredAs is null)
                return Refusal.OfField(PinRefused.Code, "secret", why);
            refusedPins.Add(login.StoredAs);
            return PinRefused;
        }
        catch (Pkcs11Exception fault)
        {
            return Refusal.Of(UnavailableCode, $"签名设备报告故障（{fault.RV}）。请检查设备连接后再试；如问题持续，请将括号中的代码告知设备厂商。");
        }
        catch (Exception fault) when (fault is UnmanagedException or LibraryArchitectureException or DllNotFoundException)
        {
            return Refusal.Of(UnavailableCode, "签名设备的驱动无法加载。请运维人员核对服务器配置 Signing:Devices 中的路径，以及驱动是否适合该服务器。");
        }
    }

    private static string? LogIn(ISession session, ISlot slot, ITokenFlags flags, DeviceLogin login)
    {
        // The final PIN attempt is left to a person.
        if (flags.UserPinLocked || (flags.UserPinFinalTry && login.StoredAs is not null))
            return "签名设备已被锁定。请联系发放设备的机构解锁。";
        try
        {
            session.Login(CKU.CKU_USER, login.Pin);
            return null;
        }
        // Vendors have codes of their own for a wrong PIN, so every failure counts as one unless the device is plainly gone.
        catch (Pkcs11Exception fault)
            when (fault.RV is not (CKR.CKR_DEVICE_REMOVED or CKR.CKR_TOKEN_NOT_PRESENT or CKR.CKR_SESSION_HANDLE_INVALID or CKR.CKR_USER_ALREADY_LOGGED_IN))
        {
            return login.StoredAs is null && slot.GetTokenInfo().TokenFlags.UserPinFinalTry
                ? "签名设备不接受该 PIN，再次输错将被锁定。请先向保管人核实。"
                : "签名设备不接受该 PIN。连续输错将锁定设备，请核实后再输入。";
        }
    }

    private void Unload()
    {
        var loaded = library;
        library = null;
        loaded?.Dispose();
    }
}
