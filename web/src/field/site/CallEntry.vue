<script setup lang="ts">
import Icon from '../ui/Icon.vue'

defineProps<{ taskId: string }>()
</script>

<template>
  <RouterLink :to="`/site/${taskId}/call`" class="row">
    <Icon name="film" /><span class="grow"><b>视频连线</b><span class="hint">请指挥台查看现场，需联网</span></span><Icon name="next" />
  </RouterLink>
</template>
