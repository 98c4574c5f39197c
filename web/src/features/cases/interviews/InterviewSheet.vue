<script setup lang="ts">
import { download, get } from '@/api/client'
import PaperSheet from '@/ui/PaperSheet.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'

/** The final text of an interview, as it is printed for signing. */
const props = defineProps<{ id: string, signing: boolean }>()
const load = useLoad(() => get(`/api/interviews/${props.id}/sheet`))
</script>

<template>
  <p v-if="signing" class="hint">请下载打印，交被询问人阅读并逐页签名，两名执法人员签名后上传。如被询问人要求更正，请“退回修改”。</p>
  <p>
    <el-button :type="signing ? 'primary' : 'default'" @click="perform(() => download(`/api/interviews/${id}/sheet/pdf`))">下载 PDF</el-button>
    <el-button @click="perform(() => download(`/api/interviews/${id}/sheet/docx`))">下载 Word 文档</el-button>
  </p>
  <PaperSheet v-if="load.data.value?.sheet" v-bind="load.data.value.sheet" />
</template>
