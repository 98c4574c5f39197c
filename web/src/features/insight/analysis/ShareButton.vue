<script setup lang="ts">
import { ref } from 'vue'
import { useRouter, type RouteLocationRaw } from 'vue-router'
import { showSuccess } from '@/ui/feedback'

/** Copies the URL of a view. Browsers deny the clipboard to a page without TLS, so a dialog then shows the URL for copying by hand. */
const props = defineProps<{ to: RouteLocationRaw }>()
const router = useRouter()
const isDialogOpen = ref(false)
const address = () => location.origin + router.resolve(props.to).href
async function copy() {
  try {
    await navigator.clipboard.writeText(address())
    showSuccess('已复制。打开的人只看到自己辖区和岗位内的数字')
  }
  catch { isDialogOpen.value = true }
}
</script>

<template>
  <el-button @click="copy">复制网址</el-button>
  <el-dialog v-model="isDialogOpen" title="复制网址" width="min(620px, 94vw)" append-to-body destroy-on-close>
    <el-input :model-value="address()" readonly aria-label="网址" @focus="event => (event.target as HTMLInputElement).select()" />
    <p class="hint">打开的人只看到自己辖区和岗位内的数字。</p>
  </el-dialog>
</template>
