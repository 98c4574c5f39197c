<script setup lang="ts">
/** A refusal's code is English, so it is shown only on hover; the link opens the page of the manual that says what to do. */
defineProps<{ code: string }>()
</script>

<template>
  <a class="code" :href="`/help/${code}`" target="_blank" rel="noopener" :title="`${code}：点击查看处理办法`">错误代码</a>
</template>
