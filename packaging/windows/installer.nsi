# Installs Quorate for the current user. packages.bash defines COMPRESSOR, VERSION, FOLDER, JAVA_NOTICE, SIZE, REMOVAL and INSTALLER.
Target amd64-unicode
SetCompressor ${COMPRESSOR}
!include LogicLib.nsh
!include MUI2.nsh

!define ENTRY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Quorate"
!define CLASSES "Software\Classes"
!define TYPE "Quorate.Design"

Name "Quorate"
BrandingText "Quorate ${VERSION}"
OutFile "${INSTALLER}"
RequestExecutionLevel user
ManifestDPIAware true
AllowSkipFiles off
InstallDir "$LOCALAPPDATA\Programs\Quorate"
InstallDirRegKey HKCU "${ENTRY}" InstallLocation

!define MUI_ICON "${FOLDER}/quorate.ico"
!define MUI_UNICON "${FOLDER}/quorate.ico"
!define MUI_FINISHPAGE_RUN "$INSTDIR\Quorate.exe"
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English

!macro Fail message
    MessageBox MB_OK|MB_ICONSTOP "${message}" /SD IDOK
    SetErrorLevel 2
    Abort
!macroend

# Windows does not open a loaded library for writing.
!macro RequireClosed folder
    ${If} ${FileExists} "${folder}\runtime\bin\server\jvm.dll"
        ClearErrors
        FileOpen $0 "${folder}\runtime\bin\server\jvm.dll" a
        ${If} ${Errors}
            !insertmacro Fail "Quorate is running, or ${folder} needs administrator rights. Close Quorate and try again."
        ${EndIf}
        FileClose $0
    ${EndIf}
!macroend

# Sends SHCNE_ASSOCCHANGED.
!macro RefreshFileTypes
    System::Call "shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)"
!macroend

!if "${JAVA_NOTICE}" != ""
    Function .onInit
        MessageBox MB_OKCANCEL|MB_ICONEXCLAMATION "${JAVA_NOTICE}" /SD IDOK IDOK +2
        Abort
    FunctionEnd
!endif

Function RequireWritable
    ClearErrors
    CreateDirectory "$INSTDIR"
    GetTempFileName $0 "$INSTDIR"
    ${If} ${Errors}
        !insertmacro Fail "Cannot write to $INSTDIR. Choose another folder, or run the installer as administrator."
    ${EndIf}
    Delete $0
FunctionEnd

# Libraries of an earlier version would stay on the class path. Only that version's uninstaller lists them.
Function RemoveEarlierVersion
    ReadRegStr $1 HKCU "${ENTRY}" InstallLocation
    ${If} ${FileExists} "$INSTDIR\uninstall-quorate.exe"
    ${OrIf} $1 == ""
        StrCpy $1 $INSTDIR
    ${EndIf}
    !insertmacro RequireClosed $1
    ${If} ${FileExists} "$1\uninstall-quorate.exe"
        ClearErrors
        ExecWait '"$1\uninstall-quorate.exe" /S _?=$1'
        ${If} ${Errors}
            !insertmacro Fail "Cannot remove the earlier version in $1. Uninstall it and try again."
        ${EndIf}
        Delete "$1\uninstall-quorate.exe"
        RMDir $1
    ${EndIf}
FunctionEnd

Section
    Call RequireWritable
    Call RemoveEarlierVersion
    SetOutPath "$INSTDIR"
    WriteUninstaller "$INSTDIR\uninstall-quorate.exe"
    File /r "${FOLDER}/*"

    # the shortcut's working folder
    StrCpy $OUTDIR $DOCUMENTS
    CreateShortcut "$SMPROGRAMS\Quorate.lnk" "$INSTDIR\Quorate.exe" "" "$INSTDIR\quorate.ico"

    WriteRegStr HKCU "${CLASSES}\${TYPE}" "" "Cluster design"
    WriteRegStr HKCU "${CLASSES}\${TYPE}\DefaultIcon" "" "$INSTDIR\quorate.ico"
    WriteRegStr HKCU "${CLASSES}\${TYPE}\Application" ApplicationName "Quorate"
    WriteRegStr HKCU "${CLASSES}\${TYPE}\Application" ApplicationIcon "$INSTDIR\quorate.ico"
    WriteRegStr HKCU "${CLASSES}\${TYPE}\shell\open\command" "" '"$INSTDIR\Quorate.exe" "%1"'
    WriteRegStr HKCU "${CLASSES}\.quorate" "" "${TYPE}"
    # Most YAML files are not designs, so Quorate is only offered under "Open with".
    WriteRegStr HKCU "${CLASSES}\.yaml\OpenWithProgids" "${TYPE}" ""
    !insertmacro RefreshFileTypes

    WriteRegStr HKCU "${ENTRY}" DisplayName "Quorate"
    WriteRegStr HKCU "${ENTRY}" DisplayVersion "${VERSION}"
    WriteRegStr HKCU "${ENTRY}" DisplayIcon "$INSTDIR\quorate.ico"
    WriteRegStr HKCU "${ENTRY}" InstallLocation "$INSTDIR"
    WriteRegStr HKCU "${ENTRY}" UninstallString '"$INSTDIR\uninstall-quorate.exe"'
    WriteRegStr HKCU "${ENTRY}" QuietUninstallString '"$INSTDIR\uninstall-quorate.exe" /S'
    WriteRegDWORD HKCU "${ENTRY}" EstimatedSize ${SIZE}
    WriteRegDWORD HKCU "${ENTRY}" NoModify 1
    WriteRegDWORD HKCU "${ENTRY}" NoRepair 1
SectionEnd

Section Uninstall
    !insertmacro RequireClosed $INSTDIR
    !include "${REMOVAL}"
    Delete "$INSTDIR\uninstall-quorate.exe"
    RMDir "$INSTDIR"
    Delete "$SMPROGRAMS\Quorate.lnk"

    ReadRegStr $0 HKCU "${CLASSES}\.quorate" ""
    ${If} $0 == "${TYPE}"
        DeleteRegValue HKCU "${CLASSES}\.quorate" ""
        DeleteRegKey /ifempty HKCU "${CLASSES}\.quorate"
    ${EndIf}
    DeleteRegValue HKCU "${CLASSES}\.yaml\OpenWithProgids" "${TYPE}"
    DeleteRegKey HKCU "${CLASSES}\${TYPE}"
    DeleteRegKey HKCU "${ENTRY}"
    !insertmacro RefreshFileTypes
SectionEnd
