<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useBusy } from '@/ui/feedback'
import BundleResult from './BundleResult.vue'
import { checkBundle, fetchKeys, type BundleReport } from './check'

const over = ref(false)
const { busy, run } = useBusy()
const fileName = ref('')
const ownKeysOnly = ref(true)
const report = shallowRef<BundleReport>()
let file: File | undefined

async function selectFile(chosenFile: File | undefined | null) {
  if (!chosenFile) return
  file = chosenFile
  await check()
}

async function check() {
  if (!file) return
  fileName.value = file.name
  const checkedFile = file
  report.value = await run(async () => checkBundle(checkedFile, ownKeysOnly.value ? await fetchKeys() : []))
}
</script>

<template>
  <div class="verify">
    <header class="head gap-below"><h1>核验证据包</h1></header>
    <p class="hint">核对证据包中的文件、存证条目、包含证明和签名。核对在本浏览器内完成，文件不会上传。</p>
    <label class="drop" :class="{ over }" @dragover.prevent="over = true" @dragleave="over = false"
      @drop.prevent="over = false; selectFile($event.dataTransfer?.files[0])"><input type="file" accept=".zip" aria-label="选择证据包"
        @change="selectFile(($event.target as HTMLInputElement).files?.[0])">
      <strong>选择证据包</strong>（.zip），或拖到此处</label>
    <p><el-checkbox v-model="ownKeysOnly" @change="check">只用本单位公布的公钥核验（不勾选则使用证据包自带的公钥，须人工核对公钥编号）</el-checkbox></p>
    <p v-if="busy" class="hint" role="status">正在核验 {{ fileName }}…</p>
    <template v-else-if="report">
      <p class="hint">{{ fileName }}</p>
      <BundleResult :report="report" />
    </template>
    <p class="hint gap-above">无网络时，解压证据包，打开其中的“核验.html”也可核验；“目录.html”列出每项材料，可打印。</p>
  </div>
</template>

<style scoped>
.verify { max-width: 960px; }
.drop {
  position: relative; display: block; padding: 32px 16px; margin: var(--gap-3) 0; text-align: center;
  background: var(--surface); border: 1px dashed var(--accent); border-radius: var(--radius); cursor: pointer;
}
.drop.over, .drop:focus-within { background: var(--accent-soft); outline: 2px solid var(--accent); }
.drop strong { color: var(--accent); }
.drop input { position: absolute; width: 1px; height: 1px; opacity: 0; }
</style>
