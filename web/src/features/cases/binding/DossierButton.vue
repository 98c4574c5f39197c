<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { download, downloadInSteps } from '@/api/client'
import { perform } from '@/ui/feedback'

/** Downloads the case file in one of its formats, and shows the progress of binding. */
const props = defineProps<{ id: string, /** On the page of the file itself. */ large?: boolean }>()
const router = useRouter()
const progressText = ref('')
const kind: string = 'case'
const showProgress = (done: number, total: number) => { progressText.value = done < total ? `正在排版 ${done}/${total} 份` : '正在编目装订…' }
const downloads = {
  pdf: () => downloadInSteps(`/api/cases/${props.id}/dossier/pdf`, showProgress),
  court: () => downloadInSteps(`/api/cases/${props.id}/dossier/court`, showProgress),
  zip: () => download(`/api/cases/${props.id}/dossier`),
  bundle: () => download(`/api/evidence/${kind}/${props.id}/bundle`),
}

async function onCommand(what: keyof typeof downloads | 'page') {
  if (what === 'page') return void router.push(`/cases/${props.id}/dossier`)
  progressText.value = '正在生成…'
  await perform(downloads[what], '已下载')
  progressText.value = ''
}
</script>

<template>
  <el-dropdown split-button :size="large ? 'default' : 'small'" :type="large ? 'primary' : 'default'" :disabled="progressText !== ''" @click="onCommand('pdf')"
    @command="onCommand">
    <span aria-live="polite">{{ progressText || '下载案卷' }}</span>
    <template #dropdown>
      <el-dropdown-menu>
        <el-dropdown-item v-if="!large" command="page">卷内目录和存证核对</el-dropdown-item>
        <el-dropdown-item command="pdf">案卷 PDF：正卷和副卷，带目录和页码</el-dropdown-item>
        <el-dropdown-item command="court">提交法院：正卷 PDF 和证据包，不含副卷</el-dropdown-item>
        <el-dropdown-item command="zip">案卷 ZIP：全部文书和证据原件</el-dropdown-item>
        <el-dropdown-item command="bundle">证据包：含内部材料，可脱机核验</el-dropdown-item>
      </el-dropdown-menu>
    </template>
  </el-dropdown>
</template>
