# For scripts/package, which has laid out the files. Nothing is stripped, linked or read for dependencies: they may be for another processor.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _rpmformat 4
%define _build_name_fmt %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm

Name: qingjian
Version: %{qingjian_version}
Release: 1
Summary: Enforcement platform of a Chinese ecology and environment bureau
Summary(zh_CN): 清鉴：生态环境监测监督执法平台
License: Apache-2.0
AutoReqProv: no
Requires: glibc >= 2.28, libgcc, libstdc++, openssl-libs >= 1:1.1.1, ca-certificates, systemd, util-linux
Recommends: libreoffice-writer, google-noto-sans-cjk-ttc-fonts, google-noto-serif-cjk-ttc-fonts

%description
Receives HJ 212 data of outfalls, judges them by the rule in force, and carries
inspections and penalty cases to the published decision. Brings its own .NET.

%install
mkdir -p "%{buildroot}"
cp -al "%{tree}/." "%{buildroot}"

%files
%defattr(-,root,root,-)
%dir /etc/qingjian
%config(noreplace) /etc/qingjian/appsettings.json
/usr/bin/*
/usr/lib/qingjian
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/qingjian.conf
/usr/share/doc/qingjian

%pre
# The scripts are those of the Debian package. RPM gives them the number of versions that will be installed, dpkg a word.
if [ "$1" -gt 1 ]; then set -- upgrade; else set -- install; fi
%include %{scripts}/check-processor
%include %{scripts}/preinst

%post
if [ "$1" -gt 1 ]; then set -- configure earlier; else set -- configure; fi
%include %{scripts}/postinst

%preun
[ "$1" -eq 0 ] || exit 0
set -- remove
%include %{scripts}/prerm
