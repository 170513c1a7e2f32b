# The Windows program made and tried on a real Windows. This file was written beside packaging/*.sh, which do the same
# under Wine; it has NOT been run yet: the first run may need corrections.
name: windows
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
permissions:
  contents: read
jobs:
  program:
    runs-on: windows-2025
    timeout-minutes: 60
    env:
      PIP_DISABLE_PIP_VERSION_CHECK: "1"
      SECRETARIAT_OLDER: "0.0.1"
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
          architecture: x64
      - name: Locked packages
        run: "python -m pip install --no-deps --require-hashes --only-binary=:all: -r packaging/windows.lock"
      - name: Tests
        run: python -m pytest -n 2 -m "not postgresql"
        env:
          QT_QPA_PLATFORM: offscreen
          QT_QPA_FONTDIR: C:\Windows\Fonts
      - name: Program
        run: python -m PyInstaller --noconfirm --log-level WARN --distpath build/program --workpath build/work build_app.spec
      - name: Installers and zip
        shell: pwsh
        run: |
          $ErrorActionPreference = 'Stop'
          $version = python -c "import secretariat; print(secretariat.__version__)"
          choco install nsis --yes --no-progress
          $nsis = "${env:ProgramFiles(x86)}\NSIS\makensis.exe"
          New-Item -ItemType Directory -Force dist, build\old | Out-Null
          Copy-Item -Recurse build\program\secretariat\* build\old
          foreach ($end in 'exe', 'com', 'pkg') { Copy-Item -Force "build\program\older\older.$end" "build\old\secretariat.$end" }
          Set-Content build\old\_internal\old.txt 'of the older version'
          $icon = "$PWD\build\work\build_app\secretariat.ico"
          & $nsis /INPUTCHARSET UTF8 /V2 "/DVERSION=0.0.1" "/DSOURCE=$PWD\build\old" "/DTARGET=$PWD\build\old-setup.exe" "/DICON=$icon" /DQUICK packaging\installer.nsi
          if ($LASTEXITCODE) { throw 'the older installer' }
          & $nsis /INPUTCHARSET UTF8 /V2 "/DVERSION=$version" "/DSOURCE=$PWD\build\program\secretariat" "/DTARGET=$PWD\dist\Secretariat-Setup-$version.exe" "/DICON=$icon" packaging\installer.nsi
          if ($LASTEXITCODE) { throw 'the installer' }
          python -c "import sys; sys.path.insert(0, 'packaging'); from portable import write_zip; write_zip(*sys.argv[1:])" build\program\secretariat "dist\Secretariat-$version-portable.zip"
          # Signing goes here: the programs before the installer is made, the installer after.
      - name: Install, upgrade while it runs, self-test, uninstall
        shell: pwsh
        run: |
          $ErrorActionPreference = 'Stop'
          function Start-Waiting($file, $arguments, $seconds) {
            $process = Start-Process -FilePath $file -ArgumentList $arguments -PassThru
            if (-not $process.WaitForExit($seconds * 1000)) { $process.Kill(); throw "$file did not end" }
            $process.ExitCode
          }
          $version = python -c "import secretariat; print(secretariat.__version__)"
          $place = "$env:USERPROFILE\Tïny Sécrétariat é"
          $data = "$env:USERPROFILE\Documents d'été"
          New-Item -ItemType Directory -Force $data | Out-Null
          if (Start-Waiting "build\old-setup.exe" "/S /D=$place" 120) { throw 'the older version was not installed' }
          & "$place\secretariat.com" demo "$data\asso é.secretariat" --no-window
          if ($LASTEXITCODE) { throw 'no demonstration' }
          Start-Process "$place\secretariat.exe" "open `"$data\asso é.secretariat`""
          Start-Sleep 15
          if (Start-Waiting "dist\Secretariat-Setup-$version.exe" '/S' 180) { throw 'the upgrade was refused' }
          if (-not ((& "$place\secretariat.com" --version) -match [regex]::Escape($version))) { throw 'the upgrade is not there' }
          if (Test-Path "$place\_internal\old.txt") { throw 'something of the older version stayed' }
          $code = Start-Waiting "$place\secretariat.exe" "--self-test `"$data\report.txt`"" 300
          Get-Content -Encoding utf8 "$data\report.txt"
          if ($code) { throw "self-test: $code" }
          $before = (Get-FileHash "$data\asso é.secretariat").Hash
          Start-Waiting "$place\Uninstall.exe" "/S" 60 | Out-Null
          for ($i = 0; $i -lt 60 -and (Test-Path $place); $i++) { Start-Sleep 1 }
          if (Test-Path $place) { throw 'the folder is still there' }
          if ((Get-FileHash "$data\asso é.secretariat").Hash -ne $before) { throw 'the database was changed' }
      - uses: actions/upload-artifact@v6
        with:
          name: windows
          path: dist/*
          if-no-files-found: error
